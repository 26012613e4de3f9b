package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.PluginLog;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The threads of a {@link Replicator}. The threads {@code tidemark-sync} and {@code tidemark-standby} may wait for Tidemark or the disk, and {@code
 * tidemark-store} only for the disk. The thread {@code tidemark-timer} never waits, so role changes and timeouts are on time
 * during an outage. Thread-safe.
 */
public final class ReplicatorThreads implements AutoCloseable {
    private static final long POLL_MILLIS = 10;
    private static final long FLUSH_MILLIS = 2_000;
    private final Replicator replicator;
    private final PluginLog logger;
    private final CountDownLatch finished = new CountDownLatch(1);

    public ReplicatorThreads(Replicator replicator, PluginLog logger) {
        this.replicator = replicator;
        this.logger = logger;
    }

    /**
     * Starts the threads. They do nothing until the broker has started, and end when it stops.
     *
     * @param onTick shares the timer, so it must neither wait nor throw
     * @param onFinished runs once the remaining changes have been sent
     */
    public void start(Runnable onTick, Runnable onFinished) {
        // Must never be interrupted, because that would close the broker's files that it flushes.
        start("tidemark-sync", () -> {
            try {
                repeat(replicator::step, replicator.stepping);
                replicator.finish();
            } finally {
                finished.countDown();
                onFinished.run();
            }
        });
        start("tidemark-store", () -> repeat(replicator::recordSaves, replicator.recording));
        start("tidemark-standby", () -> repeat(replicator::follow, replicator.following));
        LongSupplier tick = () -> {
            onTick.run();
            return replicator.tick();
        };
        start("tidemark-timer", () -> repeat(tick, replicator.ticking));
    }

    private void start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((dead, cause) -> logger.error(name + " failed", cause));
        thread.start();
    }

    /** The replicator handles its own errors, but logging one can fail too, as when the JVM is out of memory. */
    private void repeat(LongSupplier work, Sleeper sleeper) {
        Throwable unreported = null;
        while (!replicator.isStopped()) {
            long pauseMillis = POLL_MILLIS;
            try {
                pauseMillis = work.getAsLong();
                if (unreported != null) {
                    logger.error("an internal error could not be logged when it occurred", unreported);
                    unreported = null;
                }
            } catch (RuntimeException | Error e) {
                unreported = e;
            }
            sleeper.sleep(pauseMillis);
        }
    }

    /** Stops replicating, and waits briefly for the remaining changes to be sent. */
    @Override
    public void close() {
        replicator.stop();
        try {
            if (!finished.await(FLUSH_MILLIS, TimeUnit.MILLISECONDS)) {
                replicator.abort();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
