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
 * Sees to it that a process which was told to end does end, whatever hangs in it: a broken store may never finish
 * closing, and a node that neither serves nor exits is one that no supervisor restarts.
 *
 * @param limit how long an ordered end may take
 * @param brokenLimit how long the end of a broken store may take, which has nothing left to save
 * @param halt ends the process at once
 */
record StopDeadline(Duration limit, Duration brokenLimit, Consumer<NodeExitCode> halt) {

    private static final Logger LOG = LoggerFactory.getLogger(StopDeadline.class);

    /** Begins to count; halts with {@code whenLate} unless {@code ended} is complete in time. */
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
