package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.PluginLog;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The threads of a {@link Replicator}. The threads {@code tidemark-sync} and {@code tidemark-standby} may wait for Tidemark or the disk, and {@code
 * tidemark-store} only for the disk. The thread {@code tidemark-timer} never waits, so role changes and timeouts are on time
 * during an outage. Thread-safe.
 */
public final class ReplicatorThreads implements AutoCloseable {
    private static final long POLL_MILLIS = 10;
    private static final long FLUSH_MILLIS = 2_000;
    /** How long saves are recorded after a stop. Only the JVM of a broker container lives that long. */
    private static final long RECORDING_MILLIS = 30 * 60_000;

    /** The name of the thread in which a broker or a broker container stops when the JVM ends. */
    private static final String BROKERS_HOOK = "ShutdownHook";

    /** How long a stopping broker may take to write its offset file, if {@link #BROKERS_HOOK} does not show its progress. */
    private static final long LAST_SAVE_MILLIS = 15_000;

    private final Replicator replicator;
    private final PluginLog logger;
    private final Thread timer = new Thread(this::runTimer, "tidemark-timer");
    /** Must never be interrupted, because that would close the broker's files that it flushes. */
    private final Thread sync = new Thread(this::runSync, "tidemark-sync");

    private final Thread standby = new Thread(this::runStandby, "tidemark-standby");
    private final Thread store = new Thread(this::runStore, "tidemark-store");
    private final CountDownLatch finished = new CountDownLatch(1);
    private final CountDownLatch lastSave = new CountDownLatch(1);

    public ReplicatorThreads(Replicator replicator, PluginLog logger) {
        this.replicator = replicator;
        this.logger = logger;
    }

    /** Starts the threads. They do nothing until the broker has started, and end when it stops. */
    public void start() {
        for (Thread thread : Arrays.asList(timer, sync, standby, store)) {
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((dead, cause) -> logger.error(dead.getName() + " failed", cause));
            thread.start();
        }
    }

    private void runTimer() {
        repeat(() -> {
            long pauseMillis = replicator.tick();
            if (replicator.hasEndedTerm()) {
                LockSupport.unpark(sync);
            }
            return pauseMillis;
        });
        LockSupport.unpark(sync);
    }

    private void runStandby() {
        repeat(replicator::follow);
    }

    private void runSync() {
        try {
            repeat(replicator::step);
            replicator.finish();
        } finally {
            finished.countDown();
        }
    }

    /** A file that the plug-in has not seen the broker write counts as replaced at the next start. */
    private void runStore() {
        try {
            repeat(() -> {
                replicator.recordSave();
                return POLL_MILLIS;
            });
            for (long waited = 0; waited < RECORDING_MILLIS && replicator.expectsLastSave(); waited += POLL_MILLIS) {
                if (replicator.recordSave()) {
                    lastSave.countDown();
                }
                pause(POLL_MILLIS);
            }
        } finally {
            lastSave.countDown();
        }
    }

    /** The replicator handles its own errors, but logging one can fail too, as when the JVM is out of memory. */
    private void repeat(LongSupplier work) {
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
            pause(pauseMillis);
        }
    }

    private static void pause(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Stops replicating. Waits briefly for the remaining changes to be sent, and then for the broker's last save. */
    @Override
    public void close() {
        replicator.stop();
        LockSupport.unpark(sync);
        try {
            if (!finished.await(FLUSH_MILLIS, TimeUnit.MILLISECONDS)) {
                replicator.abort();
            }
            boolean saved = lastSave.await(LAST_SAVE_MILLIS, TimeUnit.MILLISECONDS);
            // The JVM waits for that thread anyway. A graceful stop takes over a minute, and saves many times.
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals(BROKERS_HOOK)) {
                    thread.join();
                }
            }
            if (!replicator.recordSave() && !saved && lastSave.getCount() > 0) {
                logger.info("the broker has not written its offset file; the next start may keep its own offsets");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
