package io.tidemark.bench.scale;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.wire.FeedPage;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One slave that follows its broker's offsets with the requests and pauses of the plug-in's standby. Thread-safe. */
final class SimulatedSlave implements AutoCloseable {

    private static final int WAIT_MILLIS = 500;
    private static final int PAUSE_MILLIS = 15;
    private static final int RETRY_MILLIS = 200;
    private static final int RELIST_MILLIS = 5_000;

    private final Tidemark tidemark;
    private final Map<String, Row> rows = new ConcurrentHashMap<>();

    /** Accessed only by the thread that follows. */
    private long revision = FeedPage.NO_REVISION;

    /** The sequence number of the master's last write that {@link #rows} includes. */
    private volatile long sequence;

    private volatile boolean closed;

    SimulatedSlave(Tidemark tidemark) {
        this.tidemark = tidemark;
    }

    /** Follows until the slave is closed. */
    void follow(Measurements run) throws InterruptedException {
        while (!closed) {
            try {
                MILLISECONDS.sleep(step());
            } catch (IOException e) {
                if (!closed) {
                    run.failed(e);
                    MILLISECONDS.sleep(RETRY_MILLIS);
                }
            }
        }
    }

    /** Reads the next changes, or all rows. Returns the pause before the next step, in milliseconds. */
    long step() throws IOException {
        FeedPage page = tidemark.follow(revision, WAIT_MILLIS);
        if (page.relist) {
            revision = FeedPage.NO_REVISION;
            rows.clear();
            StoredOffsets.list(tidemark).values().forEach(this::put);
            page = tidemark.follow(page.revision, 0);
        }
        if (page.relist) {
            return RELIST_MILLIS;
        }
        page.rows.forEach(this::put);
        revision = page.revision;
        sequence = page.claim.sequence;
        return Math.max(PAUSE_MILLIS, tidemark.pauseMillis());
    }

    private void put(Row row) {
        rows.put(row.key(), row);
    }

    /** Returns the rows as a listing has them, once they include a write or 30 s have passed. */
    List<Row> rowsAt(long written) throws InterruptedException {
        long deadline = System.nanoTime() + SECONDS.toNanos(30);
        while (sequence < written && System.nanoTime() - deadline < 0) {
            MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        return rows.values().stream()
                .map(row -> Rows.of(row.key(), false, Rows.positions(row)))
                .toList();
    }

    @Override
    public void close() {
        closed = true;
        tidemark.close();
    }
}
