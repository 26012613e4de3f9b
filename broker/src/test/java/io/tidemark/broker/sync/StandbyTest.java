package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.master.MasterTerm;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.slave.SlaveTerm;
import io.tidemark.broker.sync.term.Standby;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slave that gets no copies of its master's table, as in RocketMQ 5.5.0, follows Tidemark and is promoted. */
class StandbyTest extends TermFixture {
    private final Running master = attachedMaster();
    private Running slave = slave(master.broker.replica());

    private Running slave(FakeBroker broker) {
        broker.role = Role.SLAVE;
        return start(broker);
    }

    private void runBoth(int seconds) {
        for (int second = 0; second < seconds; second++) {
            master.run(1);
            slave.run(1);
        }
    }

    private void publish(String row, long offset) {
        master.broker.commit(row, 0, offset);
        runBoth(2);
    }

    /** Returns a broker whose table was saved without the plug-in. */
    private static FakeBroker stock(long offset) {
        FakeBroker broker = new FakeBroker();
        broker.fileDigest = 2;
        broker.commit(ROW, 0, offset);
        return broker;
    }

    @Test
    void aPromotionNeedsNoTidemark() {
        publish(ROW, 500);
        runBoth(0);
        assertThat(slave.broker.offset(ROW, 0)).isEqualTo(100);
        tidemark.down = true;

        assertThat(slave.promote(2).query()).isEqualTo(500);
    }

    @Test
    void aQueryOnTheSlaveNeedsNoTidemarkAndItsCommitsArePassedOnLater() {
        publish(ROW, 500);
        tidemark.down = true;
        slave.run(1);

        assertThat(slave.lookUp(ROW, () -> {})).isFalse();
        assertThat(slave.query()).isEqualTo(500);
        slave.commitAndWait(ROW, 600);
        tidemark.down = false;
        slave.run(3);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(600);
    }

    @ParameterizedTest
    @CsvSource({"1000, 500", "1010, 600", "1020, 700"})
    void aLaggingSlaveHasTheNewestStateThatItsLogProves(long logEnd, long offset) {
        for (int step = 0; step < 3; step++) {
            master.broker.end = 1_000 + 10L * step;
            publish(ROW, 500 + 100 * step);
        }
        slave.broker.end = logEnd;

        assertThat(slave.promote(2).query()).isEqualTo(offset);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(offset);
        assertThat(tidemark.notices).isEqualTo(offset == 700 ? List.of() : List.of("short-log"));
    }

    @Test
    void aMissingMessageThatRepeatsNothingRaisesNoNotice() {
        publish(ROW, 500);
        master.broker.append();
        runBoth(35);

        assertThat(slave.promote(2).query()).isEqualTo(500);
        assertThat(tidemark.notices).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateMessageShowsADetachedMasterUnlessTheElectionCanHaveCommittedIt(boolean isDledger) {
        slave.broker.isCommittedByMajority = isDledger;
        publish(ROW, 500);
        slave.run(10);
        slave.broker.append();
        Standby standby = ((SlaveTerm) slave.run(1).term).standby();

        assertThat(standby.unsentMillis(Objects.requireNonNull(standby.newestClaim())) > 5_000)
                .isEqualTo(!isDledger);
    }

    @Test
    void changesBeyondTheBufferAreCombined() {
        for (int change = 1; change <= Standby.WAITING_MAX + 10; change++) {
            master.broker.append();
            master.broker.commit(ROW, 0, 100 + change);
            master.stepAfter(30);
            ((SlaveTerm) slave.term).follow();
        }
        tidemark.down = true;
        slave.broker.end = master.broker.end - 1;

        assertThat(slave.promote(2).query()).isEqualTo(100 + Standby.WAITING_MAX - 1);
    }

    @Test
    void aStateIsNotUsedAfterItsCheckpointWasTruncated() {
        publish(ROW, 500);
        slave.broker.divergesAfter = 900;

        assertThat(slave.promote(2).query()).isEqualTo(100);
    }

    @Test
    void aStateIsNotUsedAfterANewerCopy() {
        publish(ROW, 500);
        tidemark.down = true;
        publish(ROW, 10);
        slave.broker.copy(master.broker.saved().table);

        assertThat(slave.promote(2).query()).isEqualTo(10);
    }

    @Test
    void anObserverFollowsAndTakesNothing() {
        FakeBroker observer = master.broker.replica();
        observer.mode = Mode.OBSERVE;
        slave = slave(observer);
        publish(ROW, 500);

        assertThat(slave.term.status.standbyRevision).isPositive();
        assertThat(slave.promote(2).query()).isEqualTo(100);
    }

    @Test
    void aSlaveThatGetsTheJarIsProtectedAlsoAfterARestart() {
        slave = slave(stock(20));
        runBoth(2);
        FakeBroker restarted = slave.broker.saved();
        restarted.fileDigest = 2;
        restarted.role = Role.master(2);

        assertThat(start(restarted).query()).isEqualTo(100);
        assertThat(tidemark.notices).isEmpty();
    }

    @Test
    void anEditedSlaveYieldsOnlyThePositionsThatMoveAfterwards() {
        publish(OTHER, 100);
        FakeBroker edited = slave.broker.saved();
        edited.fileDigest = 2;
        edited.commit(ROW, 0, 20);
        edited.commit(OTHER, 0, 20);
        // This commit precedes the slave's start, but reaches Tidemark after it.
        master.broker.commit(ROW, 0, 200);
        slave = slave(edited);
        runBoth(3);
        publish(OTHER, 300);

        assertThat(slave.promote(2).query()).isEqualTo(20);
        assertThat(edited.offset(OTHER, 0)).isEqualTo(300);
    }

    @Test
    void aWitnessedResetLowersAnUnrelatedOffset() {
        slave = slave(stock(900));
        publish(ROW, 10);

        assertThat(slave.promote(2).query()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedRowDoesNotComeBack(boolean copies) {
        runBoth(2);
        master.broker.remove(ROW);
        runBoth(2);
        slave.broker.copy(copies ? master.broker.saved().table : Map.of());
        runBoth(2);

        assertThat(slave.promote(2).broker.table).doesNotContainKey(ROW);
    }

    @Test
    void aCopyFromARunningPluginIsTrustedWithoutTidemark() {
        runBoth(2);
        tidemark.down = true;
        runBoth(10);
        ((MasterTerm) master.term).advanceMark();
        slave.broker.copy(master.broker.saved().table);
        slave.run(1);
        tidemark.down = false;
        master.broker.commit(ROW, 0, 500);
        master.run(1);

        assertThat(slave.promote(2).query()).isEqualTo(500);
    }
}
