package io.tidemark.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.command.Command;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowSelection;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.admin.AdminResult.Ending;
import io.tidemark.raft.write.FormatGate;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ClusterUpgradeTest {

    private final FakeGroup group = new FakeGroup();
    private final OffsetTable table = new OffsetTable();
    private final FormatGate gate = new FormatGate(table);

    private BiConsumer<TableChange, ChangeListener> log =
            (change, listener) -> listener.changed(7, table.apply(7, 1, 0, change.command()::applyTo));

    private AdminResult upgrade() throws InterruptedException {
        return new ClusterUpgrade(
                        group.members, group::ask, () -> table.summary().formatLevel(), log)
                .upgrade();
    }

    @Test
    void levelIsRaisedOnceWhenEveryMemberSupportsIt() throws InterruptedException {
        assertThat(upgrade()).isEqualTo(AdminResult.done("the cluster is at format level 5 since revision 7"));
        assertThat(upgrade()).isEqualTo(AdminResult.done("the cluster is already at format level 5"));
        assertThat(table.summary().commands()).isOne();
    }

    @Test
    void anOldLearnerAndAVoterThatIsDownPreventTheUpgrade() throws InterruptedException {
        group.runsOldBuild(4);
        group.addLearner(FakeGroup.peer(4));
        group.isDown(3);

        AdminResult result = upgrade();

        assertThat(result.ending()).isEqualTo(Ending.REJECTED);
        assertThat(result.remark()).contains("node=n3 does not respond", "node=n4 supports only level 1");
        assertThat(table.summary().formatLevel()).isOne();
    }

    @Test
    void anUnknownOutcomeIsReportedAsUnknown() throws InterruptedException {
        log = (change, listener) -> listener.failed(new StoreFailure(FailureKind.OUTCOME_UNKNOWN, "leader changed"));

        assertThat(upgrade().ending()).isEqualTo(Ending.UNKNOWN);
    }

    @Test
    void extendedNamesAreRejectedUntilTheUpgrade() throws InterruptedException {
        PositionKey plain = PositionKey.of("", "orders", "billing", 0);
        List<PositionKey> keys = List.of(plain, PositionKey.of("", "%RETRY%billing+orders", "billing", 0));
        Command delete =
                TableChange.delete(new RowSelection("", "g".repeat(121), "")).command();
        assertThat(gate.rejection(List.of(plain), Function.identity())).isNull();
        assertThat(Arrays.asList(gate.rejection(keys, Function.identity()), gate.rejection(delete)))
                .allSatisfy(rejection -> assertThat(String.valueOf(rejection))
                        .contains("REFUSED", "tidemark cluster upgrade --execute"));

        upgrade();

        assertThat(gate.rejection(keys, Function.identity())).isNull();
        assertThat(gate.rejection(delete)).isNull();
    }
}
