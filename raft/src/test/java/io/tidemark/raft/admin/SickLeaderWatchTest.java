package io.tidemark.raft.admin;

import static io.tidemark.raft.admin.SickLeaderWatch.FULL_DISK_CHECKS;
import static io.tidemark.raft.admin.SickLeaderWatch.RETRY_CHECKS;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.report.NodeWarnings;
import io.tidemark.raft.admin.SickLeaderWatch.Sickness;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.write.TableCapacity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SickLeaderWatchTest {

    private static final PeerId N2 = new PeerId("127.0.0.1", 2);
    private static final PeerId N3 = new PeerId("127.0.0.1", 3);
    private static final long MUCH = 1L << 40;
    private static final String FULL = NodeWarnings.logDiskFull(1, "/log");

    private final OffsetTable table = new OffsetTable();
    private final List<Sickness> searches = new ArrayList<>();
    private boolean diskFull;
    private boolean leads = true;

    @Test
    void aFullDiskMustLastAndThenCausesOneSearchPerSecond() {
        SickLeaderWatch watch = watch(MUCH, MUCH);
        check(watch, 10);
        diskFull = true;
        check(watch, FULL_DISK_CHECKS - 1);
        assertThat(searches).isEmpty();

        check(watch, RETRY_CHECKS);
        assertThat(searches).hasSize(1);
        check(watch, 1);
        assertThat(searches).hasSize(2);
    }

    @Test
    void aSickNodeThatWinsSearchesAtTheNextCheck() {
        SickLeaderWatch watch = watch(MUCH, MUCH);
        diskFull = true;
        leads = false;
        check(watch, FULL_DISK_CHECKS + 1);
        leads = true;

        check(watch, 1);

        assertThat(searches).hasSize(1);
    }

    @Test
    void aFullDiskIsLeftForAnyWritableLogEvenOfAnEarlierRelease() {
        diskFull = true;
        check(watch(MUCH, MUCH), FULL_DISK_CHECKS);

        assertThat(successors(state(MUCH, MUCH, FULL), state(0, 0, "another warning")))
                .containsExactly(N3);
        assertThat(successors(state(MUCH, MUCH, FULL), state(MUCH, MUCH, NodeWarnings.logStalled("/log"))))
                .isEmpty();
    }

    @Test
    void thePositionLimitIsLeftOnlyForAKnownHigherOneWithRoom() {
        fill(5);
        check(watch(4, MUCH), 1);

        assertThat(successors(state(5, MUCH, ""), state(6, MUCH, ""))).containsExactly(N3);
        assertThat(successors(state(4, MUCH, ""), state(0, 0, ""))).isEmpty();
        assertThat(successors(state(MUCH, 1, ""), state(MUCH, MUCH, FULL))).isEmpty();
    }

    @Test
    void theHeapLimitIsLeftOnlyIfAMajorityHasRoom() {
        fill(5);
        check(watch(MUCH, 1), 1);

        assertThat(successors(state(MUCH, MUCH, FULL), state(MUCH, MUCH, ""))).containsExactly(N3);
        assertThat(successors(state(MUCH, 1, ""), state(MUCH, MUCH, ""))).isEmpty();
    }

    private SickLeaderWatch watch(long positionsMax, long bytesMax) {
        return new SickLeaderWatch(
                () -> diskFull,
                new TableCapacity(table, positionsMax, bytesMax),
                sickness -> leads && searches.add(sickness));
    }

    private static void check(SickLeaderWatch watch, int times) {
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }

    private void fill(int positions) {
        table.apply(1, 1, 0, editor -> {
            for (int queueId = 0; queueId < positions; queueId++) {
                editor.put("orders@billing", queueId, 1);
            }
        });
    }

    private List<PeerId> successors(PeerStateReply second, PeerStateReply third) {
        return searches.get(0).successors(Map.of(N2, second, N3, third), 3);
    }

    private static PeerStateReply state(long positionsMax, long bytesMax, String warning) {
        return new PeerStateReply("group", "n", "", "", 1, false, "FOLLOWER", 1, warning, 5, 5)
                .withTableLimits(positionsMax, bytesMax);
    }
}
