package io.tidemark.server;

import io.tidemark.raft.thread.Threads;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that is allowed to block on the log disk. That disk may stall, so threads that serve clients only record
 * their messages, and this thread writes them.
 */
final class LogWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

    private final ScheduledExecutorService thread = Threads.scheduler("tidemark-log-writer");

    /** Runs a task periodically, with a fixed delay in seconds. */
    void every(int seconds, Runnable task) {
        var unused = thread.scheduleWithFixedDelay(() -> runOnce(task), seconds, seconds, TimeUnit.SECONDS);
    }

    /** Logs exceptions, which would otherwise make the executor cancel the task silently. */
    private static void runOnce(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("a periodic task of the log writer failed; it will run again", e);
        }
    }

    /** Stops scheduling tasks, without waiting for one that is blocked on the disk. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
