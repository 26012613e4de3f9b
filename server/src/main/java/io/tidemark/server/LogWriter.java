package io.tidemark.server;

import io.tidemark.raft.thread.Threads;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that may wait for the disk of the node's log files. That disk may stand still while clients are served, so whoever
 * serves them notes what it has to say, and it is written here.
 */
final class LogWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

    private final ScheduledExecutorService thread = Threads.scheduler("tidemark-log-writer");

    /** Runs a task again and again, with so many seconds between. */
    void every(int seconds, Runnable task) {
        var unused = thread.scheduleWithFixedDelay(() -> runOnce(task), seconds, seconds, TimeUnit.SECONDS);
    }

    /** The executor would never run a task again that has thrown, and tell nobody. */
    private static void runOnce(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("a periodic task of the log writer failed; it will run again", e);
        }
    }

    /** Begins no task any more, and does not wait for one that waits for the disk. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
