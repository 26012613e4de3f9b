package io.tidemark.broker.sync.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.wire.AdminCommand;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ResetsInFlightTest {
    private static final String ROW = "orders@billing";

    private long nanos;
    private final ResetsInFlight resets = new ResetsInFlight(() -> nanos);

    @Test
    void aQueryWaitsUntilItsQueueHasCommittedTheNewOffset() throws Exception {
        reset(false);
        resets.committed(ROW, 0, 10);
        assertThat(queryWaits(0)).isTrue();

        resets.committed(ROW, 0, 0);

        assertThat(queryWaits(0)).isFalse();
        assertThat(queryWaits(1)).isTrue();
    }

    @Test
    void theCommitWakesAQueryThatIsAlreadyWaiting() throws Exception {
        reset(false);
        FutureTask<Boolean> query = query(0);
        assertThat(runUntilItWaits(query).isAlive()).isTrue();

        resets.committed(ROW, 0, 0);
        query.get();

        // A timeout would have ended the wait for the row's other queues too.
        assertThat(queryWaits(1)).isTrue();
    }

    @Test
    void onlyOneQueryOfARowWaitsForCommitsThatDoNotCome() throws Exception {
        reset(false);

        resets.awaitCommit(ROW, 0);

        assertThat(queryWaits(0)).isFalse();
        assertThat(queryWaits(1)).isFalse();
        assertThat(resets.commandOf(ROW, 1, 10, 0)).isNotNull();
    }

    @Test
    void noQueryWaitsAfterAServerSideReset() throws Exception {
        reset(true);

        assertThat(queryWaits(0)).isFalse();
    }

    @Test
    void noQueryWaitsForAnExpiredReset() throws Exception {
        reset(false);

        nanos += Duration.ofMinutes(3).toNanos();

        assertThat(queryWaits(0)).isFalse();
    }

    private void reset(boolean serverSide) {
        AdminCommand command = new AdminCommand(AdminCommand.Kind.RESET, "127.0.0.1", "test", 1);
        resets.add(command, ROW, serverSide, Map.of(0, 10L, 1, 10L), Map.of(0, 0L, 1, 0L));
    }

    /** Interrupts a query as soon as it waits, so that its wait does not time out. */
    private boolean queryWaits(int queueId) throws Exception {
        FutureTask<Boolean> interrupted = query(queueId);
        runUntilItWaits(interrupted).interrupt();
        return interrupted.get();
    }

    /** The result says whether the query was interrupted. */
    private FutureTask<Boolean> query(int queueId) {
        return new FutureTask<>(() -> {
            try {
                resets.awaitCommit(ROW, queueId);
                return false;
            } catch (InterruptedException e) {
                return true;
            }
        });
    }

    private static Thread runUntilItWaits(Runnable query) {
        Thread thread = new Thread(query);
        thread.start();
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return thread;
    }
}
