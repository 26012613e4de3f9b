package io.tidemark.broker.sync.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.table.EarlyRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyRequestsTest extends ResetFixture {
    private final Client a = push("a");
    private final List<Long> started = new ArrayList<>();

    EarlyRequestsTest() {
        resets.early.restart();
    }

    private void becomeSlave(boolean isHeld) {
        resets.early.setSlave(new EarlyRequests.Slave() {
            @Override
            public boolean isHeld(String row, int queueId) {
                return isHeld;
            }

            @Override
            public void started(String row, int queueId, long offset) {
                started.add(offset);
            }
        });
    }

    private EarlyRequests.OwnCommits ownCommits() {
        return Objects.requireNonNull(resets.early.ownCommits(ROW, 0));
    }

    @ParameterizedTest
    @CsvSource({"10, 20, true", "10, 100, true", "100, 101, false", "101, 150, true"})
    void aResetIsDueUnlessTheConsumerHasPassedItsTarget(long first, long last, boolean isDue) {
        commit(a, first);
        commit(a, last);
        assertThat(ownCommits().before).isEqualTo(200);
        assertThat(ownCommits().leaveRoomFor(100, last)).isEqualTo(isDue);
        assertThat(ownCommits().haveOverwritten(200)).isTrue();
        assertThat(ownCommits().haveOverwritten(100)).isFalse();
    }

    @Test
    void aConsumerThatHasStartedHereMakesProgress() {
        commit(push("survivor"), 10);
        start(a);
        assertThat(ownCommits().leaveRoomFor(100, 10L)).isFalse();

        resets.early.restart();
        start(a);
        commit(a, 20);
        assertThat(resets.early.ownCommits(ROW, 0)).isNull();
    }

    @Test
    void aMergeEndsTheRecording() {
        commit(a, 10);
        assertThat(resets.isIdle()).isFalse();
        resets.early.stop();
        commit(a, 20);
        assertThat(resets.early.ownCommits(ROW, 0)).isNull();
    }

    @Test
    void aSlaveLearnsOfAStartButNotOfAMonitorsQuery() {
        becomeSlave(true);
        query(unregistered("monitor", false));
        pull(a, 200);
        query(a);
        query(unregistered("monitor", false));
        pull(a, 10);
        assertThat(started).isEmpty();

        resets.query(Sender.ofQuery(a), ROW, 0, 100L);
        pull(a, 100);
        pull(a, 100);
        assertThat(started).containsExactly(100L);
    }

    @ParameterizedTest
    @CsvSource({"true, false, false, 200", "false, false, false, 10", "true, true, false, 10", "true, false, true, 10"})
    void aSlaveDropsACommitThatWouldOnlyOverwriteAHeldReset(boolean isHeld, boolean pulls, boolean waits, long stored) {
        becomeSlave(isHeld);
        if (pulls) {
            pull(a, 10);
        }
        assertThat(commit(Sender.ofCommit(a, !waits, false), 10)).isEqualTo(stored);
    }
}
