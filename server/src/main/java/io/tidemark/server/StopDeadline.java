package io.tidemark.server;

import io.tidemark.raft.thread.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts a process whose shutdown hangs. A failed store may never finish closing, and a supervisor does not restart a
 * node that neither serves nor exits.
 *
 * @param limit the timeout for a clean shutdown
 * @param brokenLimit the timeout after a store fault, when there is nothing left to save
 * @param halt terminates the process immediately
 */
record StopDeadline(Duration limit, Duration brokenLimit, Consumer<NodeExitCode> halt) {

    private static final Logger LOG = LoggerFactory.getLogger(StopDeadline.class);

    /** Starts the timer, and halts with {@code whenLate} unless {@code ended} completes in time. */
    void start(CompletableFuture<NodeExitCode> ended, NodeExitCode whenLate) {
        boolean broken = whenLate == NodeExitCode.REPLICATION_FAULT || whenLate == NodeExitCode.DATA_REFUSED;
        Duration longest = broken ? brokenLimit : limit;
        Thread thread = Threads.create("tidemark-stop-deadline", () -> await(ended, longest, whenLate));
        thread.start();
    }

    private void await(CompletableFuture<NodeExitCode> ended, Duration longest, NodeExitCode whenLate) {
        try {
            ended.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException | InterruptedException e) {
            LOG.error("the node did not stop within {}, exit code {} {}", longest, whenLate.code(), whenLate, e);
            halt.accept(whenLate);
        }
    }
}
