package io.tidemark.server.scan;

import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.request.RequestExchange;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;

/**
 * Serves requests that scan the whole table. Scans run against a frozen view on a dedicated thread, never on an event
 * loop. Only a few are admitted at a time, and each holds its permit until the last byte is written: a response can
 * take 16 MiB, and stays in memory while the client does not read it.
 */
public final class TableScans implements AutoCloseable {

    /** Most concurrent scans whose responses may be as large as a frame. */
    private static final int LARGE_MAX = 4;

    /** Most concurrent scans in total. They can share one pass over the table, and each makes that pass slower. */
    private static final int SCANS_MAX = 64;

    /** Upper bound on the length prefixes and header of a scan's response, in bytes. */
    private static final int HEADER_BYTES_MAX = 4_096;

    private final Semaphore largePermits = new Semaphore(LARGE_MAX);
    private final Semaphore permits = new Semaphore(SCANS_MAX);
    private final ExecutorService thread = Threads.pool("tidemark-table", 1);
    private final ScanQueue linearizable;
    private final ScanQueue stale;
    private final int bodyBytesMax;

    public TableScans(OffsetStore store, int frameBytesMax) {
        this.bodyBytesMax = frameBytesMax - HEADER_BYTES_MAX;
        this.linearizable = new ScanQueue(store, Consistency.LINEARIZABLE, bodyBytesMax, thread);
        this.stale = new ScanQueue(store, Consistency.STALE, bodyBytesMax, thread);
    }

    /** Returns the size of the largest body that fits in a frame. */
    public int bodyBytesMax() {
        return bodyBytesMax;
    }

    /** Queues a scan, or responds with BUSY if too many are in flight. Thread-safe; never blocks. */
    public void submit(RequestExchange exchange, Consistency consistency, TableScan scan) {
        if (!admit(exchange, scan)) {
            return;
        }
        ScanQueue queue = switch (consistency) {
            case LINEARIZABLE -> linearizable;
            case STALE -> stale;
        };
        queue.submit(new PendingScan(exchange, scan));
    }

    /** Acquires the scan's permits, which are released when its response is written. */
    private boolean admit(RequestExchange exchange, TableScan scan) {
        if (!permits.tryAcquire()) {
            exchange.fail(ErrorKind.BUSY, "the node is already serving " + SCANS_MAX + " table scans; try again");
            return false;
        }
        if (!scan.isLarge()) {
            exchange.whenWritten(permits::release);
            return true;
        }
        if (!largePermits.tryAcquire()) {
            permits.release();
            exchange.fail(ErrorKind.BUSY, "the node is already writing " + LARGE_MAX + " large responses; try again");
            return false;
        }
        exchange.whenWritten(() -> {
            largePermits.release();
            permits.release();
        });
        return true;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
