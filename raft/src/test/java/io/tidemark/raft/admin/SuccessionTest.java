package io.tidemark.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.write.TableCapacity;
import io.tidemark.raft.write.TableCapacity.Limit;
import io.tidemark.table.OffsetTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** N1 leads, with five positions in its table. */
class SuccessionTest {

    private static final PeerId N1 = new PeerId("127.0.0.1", 1);
    private static final PeerId N2 = new PeerId("127.0.0.1", 2);
    private static final PeerId N3 = new PeerId("127.0.0.1", 3);
    private static final long MUCH = 1L << 40;
    private static final String FULL = "any words about a full or stalled log";
    private static final Sickness FULL_DISK = new Sickness.FullDisk();

    private final OffsetTable table = new OffsetTable();
    private final Sickness fullTable = new Sickness.FullTable(new TableCapacity(table, 4, MUCH), Limit.POSITIONS);

    private long nanos;
    private long committedIndex = 1;
    private final HandoverHistory history = new HandoverHistory(() -> nanos);
    private final HandoverHistory ofN2 = new HandoverHistory(() -> nanos);

    @BeforeEach
    void fill() {
        table.apply(1, 1, 0, editor -> {
            for (int queueId = 0; queueId < 5; queueId++) {
                editor.put("orders@billing", queueId, 1);
            }
        });
    }

    @Test
    void aFullDiskIsLeftForAnyWritableLog() {
        assertThat(successors(FULL_DISK, state(MUCH, MUCH, FULL), state(0, 0, "another warning")))
                .containsExactly(N3);
        assertThat(successors(FULL_DISK, state(MUCH, MUCH, FULL), state(MUCH, MUCH, FULL)))
                .isEmpty();
    }

    @Test
    void thePositionLimitIsLeftOnlyForAKnownHigherOneWithRoom() {
        assertThat(successors(fullTable, state(5, MUCH, ""), state(6, MUCH, "")))
                .containsExactly(N3);
        assertThat(successors(fullTable, state(4, MUCH, ""), state(0, 0, ""))).isEmpty();
        assertThat(successors(fullTable, state(MUCH, 1, ""), state(MUCH, MUCH, FULL)))
                .isEmpty();
    }

    @Test
    void theHeapLimitIsLeftOnlyIfAMajorityHasRoom() {
        Sickness fullHeap = new Sickness.FullTable(new TableCapacity(table, MUCH, 1), Limit.HEAP);

        assertThat(successors(fullHeap, state(MUCH, MUCH, FULL), healthy())).containsExactly(N3);
        assertThat(successors(fullHeap, state(MUCH, 1, ""), healthy())).isEmpty();
    }

    @Test
    void aVoterThatIsBehindIsNotTried() {
        committedIndex += Succession.BEHIND_MAX + 1;

        assertThat(successors(FULL_DISK, healthy(), healthy())).isEmpty();
    }

    @Test
    void aVoterThatHasJustStartedIsOnlyALastResort() {
        PeerStateReply restarted = healthy().withFitness(9_999, 0, List.of(), "");

        assertThat(successors(fullTable, restarted, healthy())).containsExactly(N3);
        assertThat(successors(FULL_DISK, restarted, healthy())).containsExactly(N3, N2);
    }

    @Test
    void aVoterMustReachAMajorityThatCanVote() {
        assertThat(successors(FULL_DISK, cannotReach(N1, N3), cannotReach(N2))).containsExactly(N3);
        assertThat(successors(new Sickness.StalledLog(), cannotReach(N3), cannotReach(N1)))
                .containsExactly(N3);
        assertThat(successors(fullTable, cannotReach(N3), cannotReach(N1))).isEmpty();
    }

    @Test
    void anUnreachableLeaderLeavesOnlyIfAMajorityStillCannotReachIt() {
        Sickness unreachable = new Sickness.Unreachable(N1);

        assertThat(successors(unreachable, cannotReach(N1), healthy())).isEmpty();
        assertThat(successors(unreachable, cannotReach(N1), cannotReach(N1))).containsExactlyInAnyOrder(N2, N3);
    }

    @Test
    void aPausingLeaderLeavesOnlyForAVoterThatIsKnownToPauseMuchLess() {
        PeerStateReply pausing = healthy().withFitness(MUCH, PauseMeter.HEALTHY_MILLIS_MAX + 1, List.of(), "");

        assertThat(successors(new Sickness.Pausing(), pausing, healthy())).containsExactly(N3);
        assertThat(successors(new Sickness.Pausing(), pausing, state(MUCH, MUCH, "")))
                .isEmpty();
    }

    @Test
    void eachLeaderDoublesTheDelayOfTheLastOneUpToALimit() {
        for (int seconds : new int[] {30, 60, 120, 240, 480, 480}) {
            if (seconds == 60 || seconds == 240) {
                ofN2.strike(N3, List.of(reporting(history)));
            } else {
                history.strike(N3, List.of(reporting(ofN2)));
            }
            pass(Duration.ofSeconds(seconds - 1));
            assertThat(successors(fullTable, reporting(ofN2), healthy())).containsExactly(N2);
            pass(Duration.ofSeconds(1));
            assertThat(successors(fullTable, reporting(ofN2), healthy())).containsExactly(N2, N3);
        }
        pass(HandoverHistory.FORGOTTEN_AFTER);
        assertThat(history.report()).isEmpty();
    }

    @Test
    void theLeadDoesNotReturnAtOnceToANodeThatGaveItUp() {
        ofN2.strike(N2, List.of());
        assertThat(successors(FULL_DISK, reporting(ofN2), healthy())).containsExactly(N3);

        pass(HandoverHistory.URGENT_DELAY);
        assertThat(successors(FULL_DISK, reporting(ofN2), healthy())).containsExactly(N3, N2);
    }

    @Test
    void aSuccessorThatLedUntilARequestedTransferMayBeChosenAgain() {
        history.strike(N2, List.of());
        pass(Duration.ofSeconds(1));
        ofN2.acquit(N2);

        assertThat(successors(fullTable, reporting(ofN2), healthy())).contains(N2);
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private List<PeerId> successors(Sickness sickness, PeerStateReply second, PeerStateReply third) {
        Succession succession = new Succession(N1, Map.of(N2, second, N3, third), 3, committedIndex, history);
        return succession.candidates(sickness).stream()
                .filter(voter -> succession.objection(voter, sickness).isEmpty())
                .toList();
    }

    private static PeerStateReply healthy() {
        return cannotReach();
    }

    private static PeerStateReply cannotReach(PeerId... voters) {
        return state(MUCH, MUCH, "")
                .withFitness(MUCH, 0, Stream.of(voters).map(PeerId::getEndpoint).toList(), "");
    }

    private static PeerStateReply reporting(HandoverHistory strikes) {
        return healthy().withFitness(MUCH, 0, List.of(), strikes.report());
    }

    /** Returns a state as 0.8.0 reports it. */
    private static PeerStateReply state(long positionsMax, long bytesMax, String warning) {
        return new PeerStateReply("group", "n", "", "", 1, false, "FOLLOWER", 1, warning, 5, 5)
                .withTableLimits(positionsMax, bytesMax)
                .withLogUnwritable(warning.equals(FULL));
    }
}
