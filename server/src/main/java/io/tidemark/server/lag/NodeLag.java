package io.tidemark.server.lag;

import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.FrozenOffsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's knowledge of lag: the brokers' reports, and a sample of all groups every 10 s for the metrics and the
 * series. Thread-safe.
 */
public final class NodeLag implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLag.class);

    /** The number of groups that have a series, each of which takes 1.5 kB. */
    private static final int SERIES_MAX = 10_000;

    /** Five minutes. */
    private static final int SHORT_SERIES_POINTS = 30;

    /** The reports may use the heap's size divided by this. */
    private static final int HEAP_DIVISOR = 8;

    private static final long LARGE_POSITIONS = 100_000;

    /** A slow scan is followed by a pause, in which samples repeat its result. That limits scans to a quarter of a CPU. */
    private static final int SCAN_PAUSE_FACTOR = 4;

    /** The part of a scan's duration that causes no pause. */
    private static final long SCAN_FREE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long READ_TIMEOUT_SECONDS = 5;

    private final OffsetStore store;
    private final MeteredGroups metered;
    private final LongSupplier wallMillis;
    private final LongSupplier nanoClock;
    private final long startMillis;
    private final Reports reports = new Reports(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    private final RecentLag recent = new RecentLag(SERIES_MAX);
    private final Redeliveries redeliveries = new Redeliveries();
    private final GroupActivity activity = new GroupActivity(redeliveries);
    private final ScheduledExecutorService thread = Threads.scheduler("tidemark-lag");
    private final Inquiries inquiries;
    private final ReportInbox inbox;
    private volatile LagSample latest = LagSample.NONE;

    /** The totals for {@link #recentIfLarge}. Every sample replaces them. */
    private volatile TableTally shared = TableTally.NONE;

    /** Guarded by this. */
    private TableTally sampled = TableTally.NONE;

    /** Guarded by this. */
    private long nextScanNanos;

    /** @param store a store that does not have to be open yet */
    public NodeLag(OffsetStore store, MeteredGroups metered) {
        this(store, metered, store::nowMillis, System::nanoTime);
    }

    NodeLag(OffsetStore store, MeteredGroups metered, LongSupplier wallMillis, LongSupplier nanoClock) {
        this.store = store;
        this.metered = metered;
        this.wallMillis = wallMillis;
        this.nanoClock = nanoClock;
        this.startMillis = wallMillis.getAsLong();
        this.nextScanNanos = nanoClock.getAsLong();
        this.inquiries = new Inquiries(nanoClock);
        this.inbox = new ReportInbox(store, reports, inquiries, nanoClock);
    }

    /** Starts sampling, and exchanging reports with the other members. Call once, when the store is open. */
    public void start(PeerMessages peers) {
        inbox.start(peers);
        inquiries.start(peers);
        redeliveries.start(peers);
        var unused = thread.scheduleAtFixedRate(
                this::sample, RecentLag.STEP_MILLIS, RecentLag.STEP_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Accepts a broker's report if the token is that of the broker's claim, and relays it to the other members.
     *
     * @param broker the broker's name in the table
     * @param body an encoded {@link QueueReportBody} of at most {@link QueueReportBody#BYTES_MAX} bytes
     * @return empty on success. Fails with {@link InvalidFieldException} if the body is malformed
     */
    public CompletableFuture<Optional<StoreFailure>> report(String broker, long token, long sequence, byte[] body) {
        return inbox.fromBroker(broker, token, sequence, body);
    }

    public Redeliveries redeliveries() {
        return redeliveries;
    }

    /** Returns what is known now. A report that has expired, or is a deposed master's, gives only last known statuses. */
    public LagView view() {
        long nowNanos = nanoClock.getAsLong();
        return new LagView(reports.current(store.claims(), nowNanos), activity, wallMillis.getAsLong(), nowNanos);
    }

    public Inquiries inquiries() {
        return inquiries;
    }

    /** Returns a time after which no position without a moved time has moved, in milliseconds since the epoch. */
    public long movesKnownSinceMillis() {
        return startMillis;
    }

    /** Returns a group's lag in the last 5 minutes. */
    public LagSeries shortSeries(String group) {
        return recent.series(group, SHORT_SERIES_POINTS);
    }

    /** Returns a group's lag in the last hour. */
    public LagSeries series(String group) {
        return recent.series(group, RecentLag.POINTS);
    }

    /** Returns a group's rates as of the latest scan. */
    public GroupRates rates(String group) {
        return activity.rates(group);
    }

    /** Returns the latest sample. */
    public LagSample latest() {
        return latest;
    }

    /**
     * Returns recent totals if the table is so large that a reader who accepts stale data should not wait for a scan.
     * They are those of the latest sample. If that sample scanned nothing, the first call scans {@code table}, and its
     * result serves until the next sample.
     */
    public Optional<TableTally> recentIfLarge(FrozenOffsets table) {
        if (table.summary().positions() < LARGE_POSITIONS) {
            return Optional.empty();
        }
        TableTally totals = shared;
        if (totals.positions() < LARGE_POSITIONS) {
            totals = TableTally.of(table, view(), () -> {});
            shared = totals;
        }
        return Optional.of(totals);
    }

    /** Takes a sample now. Scans the table, unless no broker has a claim or the pause after a scan lasts. */
    public synchronized void sample() {
        try {
            long startNanos = nanoClock.getAsLong();
            reports.expire(store.claims(), startNanos);
            inquiries.expire();
            inbox.writeLog();
            LagView view = view();
            if (view.isEmpty()) {
                sampled = TableTally.NONE;
                activity.add(view.nowMillis(), sampled.groups());
            } else if (startNanos - nextScanNanos >= 0) {
                FrozenOffsets table = readTable();
                sampled = TableTally.of(table, view, table::release);
                activity.add(view.nowMillis(), sampled.groups());
                long endNanos = nanoClock.getAsLong();
                nextScanNanos = endNanos + SCAN_PAUSE_FACTOR * Math.max(0, endNanos - startNanos - SCAN_FREE_NANOS);
            }
            latest = LagSample.of(sampled.groups().values(), metered, activity);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            sampled = TableTally.NONE;
            latest = latest.olderBy(RecentLag.STEP_MILLIS);
            LOG.warn("cannot sample the groups' lag; their metrics show them as unknown until the next sample", e);
        }
        shared = sampled;
        recent.add(wallMillis.getAsLong(), sampled.groups());
    }

    FrozenOffsets readTable() throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<FrozenOffsets> read = new CompletableFuture<>();
        store.readAll(ReadConsistency.STALE, new TableListener() {
            @Override
            public void completed(FrozenOffsets table) {
                read.complete(table);
            }

            @Override
            public void failed(StoreFailure failure) {
                read.completeExceptionally(new IllegalStateException(failure.remark()));
            }
        });
        return read.get(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        inbox.close();
    }
}
