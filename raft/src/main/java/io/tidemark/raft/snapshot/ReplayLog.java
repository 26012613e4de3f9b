package io.tidemark.raft.snapshot;

import io.tidemark.raft.thread.Threads;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs how many entries a start has replayed. It has a thread until then, because asking JRaft can block. */
final class ReplayLog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplayLog.class);

    private static final long POLL_MILLIS = 50;

    private final ScheduledExecutorService thread = Threads.scheduler("replay-log");

    /** Call once the Raft node has started. */
    void watch(NodeTable table) {
        long begunNanos = System.nanoTime();
        Runnable check = () -> {
            if (table.isReplayed()) {
                LOG.info(
                        "replayed entries={} from the log in {} ms, including the wait for a leader",
                        table.replayedEntries(),
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
                close();
            }
        };
        Future<?> unused = thread.scheduleWithFixedDelay(check, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
