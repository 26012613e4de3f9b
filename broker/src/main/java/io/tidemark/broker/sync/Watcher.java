package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/** Long-polls Tidemark for changes that others make to this broker's positions, on a connection and thread of its own. */
final class Watcher implements Environment.Watch {
    private static final int WAIT_MILLIS = 2_000;
    private static final long RETRY_MILLIS = 20;
    private static final long RETRY_MILLIS_MAX = 1_000;

    private final Tidemark tidemark;
    private final PluginLog logger;
    private final BlockingQueue<RowPage> pages = new ArrayBlockingQueue<>(1);
    private final Thread thread;

    /** Starts to watch for changes after a revision. */
    Watcher(Tidemark tidemark, long since, PluginLog logger) {
        this.tidemark = tidemark;
        this.logger = logger;
        this.thread = new Thread(() -> run(since), "tidemark-watch");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public @Nullable RowPage poll() {
        return pages.poll();
    }

    private void run(long first) {
        long since = first;
        long retryMillis = RETRY_MILLIS;
        try {
            while (true) {
                try {
                    RowPage page = tidemark.watch(since, WAIT_MILLIS);
                    pages.put(page);
                    since = page.revision;
                    retryMillis = RETRY_MILLIS;
                } catch (IOException | RuntimeException | Error e) {
                    Thread.sleep(retryMillis);
                    if (retryMillis < RETRY_MILLIS_MAX && 2 * retryMillis >= RETRY_MILLIS_MAX) {
                        logger.warn(
                                "cannot watch for resets and deletes made in Tidemark; retrying: " + e.getMessage());
                    }
                    retryMillis = Math.min(2 * retryMillis, RETRY_MILLIS_MAX);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        tidemark.close();
    }
}
