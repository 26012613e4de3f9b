package io.tidemark.bench.scale;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.wire.ClusterConnection;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.RejectedOffset;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * One master that sends the plug-in's requests through the plug-in's connection. One thread at a time may attach, write
 * and verify, while one watches and one reports.
 */
final class SimulatedBroker implements AutoCloseable {

    private static final int IMPORT_POSITIONS = 1_024 * BrokerTable.QUEUES;

    /** The plug-in's limit on a request, by its own estimate of the size. */
    private static final int REQUEST_BYTES_MAX = 512 * 1024;

    /** As long as a real broker's. */
    private static final String LINEAGE = "x".repeat(160);

    private static final long REPORT_NANOS = SECONDS.toNanos(5);
    private static final int WATCH_MILLIS = 10_000;
    private static final int RETRY_MILLIS_MIN = 20;
    private static final int RETRY_MILLIS_MAX = 500;
    private static final int RETRY_SECONDS = 60;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final Set<String> TRANSIENT = Set.of("BUSY", "UNAVAILABLE", "OUTCOME_UNKNOWN");

    private interface Call<T> {
        T run() throws IOException;
    }

    private final ScalePlan plan;
    private final PluginSettings settings;
    private final String name;
    private final BrokerTable table;
    private final Tidemark writer;
    private final Tidemark watcher;
    private final Tidemark reporter;
    private final SimulatedSlave slave;

    private long token;
    private long sequence;
    private volatile long seen;
    private volatile boolean closed;
    private volatile Consumer<IOException> onFailure = beforeTheLoad -> {};

    SimulatedBroker(ScalePlan plan, PluginSettings settings, int index) {
        this.plan = plan;
        this.settings = settings;
        name = "broker-" + index;
        table = new BrokerTable(plan.positionsOf(index));
        writer = new ClusterConnection(settings, name);
        watcher = new ClusterConnection(settings, name);
        reporter = new ClusterConnection(settings, name);
        slave = new SimulatedSlave(new ClusterConnection(settings, name));
    }

    /** Returns the plug-in's default settings for a cluster. */
    static PluginSettings settingsFor(LocalCluster cluster) {
        Properties conf = new Properties();
        conf.setProperty(
                "tidemarkServers",
                cluster.nodes().stream().map(node -> node.address().toString()).collect(joining(",")));
        return Objects.requireNonNull(PluginSettings.load(conf, new Properties()));
    }

    /** Claims the broker's name and imports its table. */
    void attach() throws IOException, InterruptedException {
        claim();
        for (int from = 0; from < table.size(); from += IMPORT_POSITIONS) {
            write(table.range(from, IMPORT_POSITIONS));
        }
    }

    private void claim() throws IOException, InterruptedException {
        long session = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        token = retry(() -> {
            writer.claim(token, 0, name + ":10911", session, false);
            return writer.describeClaim().token;
        });
        seen = token;
    }

    /** During the overload, repeats a promotion and a synchronous commit. For a broker that has no other load. */
    void probe(Measurements run) throws IOException, InterruptedException {
        for (long due = run.measureEnd; due - run.overloadEnd < 0; due = System.nanoTime() + 2 * SECOND_NANOS) {
            NANOSECONDS.sleep(due - System.nanoTime());
            long start = System.nanoTime();
            // As in the plug-in, the first read moves the connection to a node that responds.
            retry(writer::describeClaim);
            claim();
            retry(() -> StoredOffsets.list(writer));
            long loaded = System.nanoTime();
            request(table.move(1), false);
            run.probed(loaded - start, System.nanoTime() - loaded);
        }
    }

    /** Gives the slave its first state. */
    void attachSlave() throws IOException, InterruptedException {
        retry(slave::step);
    }

    /** Runs the slave until the broker is closed. */
    void follow(Measurements run) throws InterruptedException {
        slave.follow(run);
    }

    /** Keeps a watch open until the broker is closed. */
    void watch() throws IOException, InterruptedException {
        try {
            while (!closed) {
                RowPage page = retry(() -> watcher.watch(seen, WATCH_MILLIS));
                if (page.relist || !page.rows.isEmpty()) {
                    throw new IllegalStateException(name + ": the watch reported a change that no client made");
                }
                seen = page.revision;
            }
        } catch (IOException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    /** Reports the queues every 5 s until the run ends. Like the plug-in, it does not repeat a failed report. */
    void report(Measurements run) throws InterruptedException {
        long number = 0;
        long due = run.loadStart + ThreadLocalRandom.current().nextLong(REPORT_NANOS);
        for (; due - run.end < 0; due = System.nanoTime() + REPORT_NANOS) {
            NANOSECONDS.sleep(due - System.nanoTime());
            try {
                reporter.report(token, ++number, table.report());
            } catch (IOException e) {
                run.failed(e);
            }
        }
    }

    /** Until the run ends, sends what has moved since the last write: one write at a time, at least once a second. */
    void load(Measurements run) throws IOException, InterruptedException {
        onFailure = run::failed;
        double nanosPerMove = SECOND_NANOS / plan.movesPerSecond(table.size());
        long pause = MILLISECONDS.toNanos(plan.pauseMillis());
        long written = 0;
        long acknowledged = run.loadStart;
        // A random phase, because real brokers do not write in step.
        long lastWrite = run.loadStart - ThreadLocalRandom.current().nextLong(run.pauseNanos(run.loadStart, pause) + 1);
        while (true) {
            long oldestMove = run.timeOf((long) ((written + 1) * nanosPerMove));
            long wait = Math.max(run.pauseNanos(lastWrite, pause), Math.min(oldestMove - lastWrite, SECOND_NANOS));
            wait = Math.max(wait, MILLISECONDS.toNanos(writer.pauseMillis()));
            NANOSECONDS.sleep(lastWrite + wait - System.nanoTime());
            lastWrite = System.nanoTime();
            if (lastWrite - run.end >= 0) {
                run.lagged(oldestMove, lastWrite);
                return;
            }
            long moved = (long) (run.loadNanos(lastWrite) / nanosPerMove) - written;
            // A position that has moved twice is written once.
            int count = (int) Math.min(moved, table.size());
            write(table.move(count));
            written += moved;
            long now = System.nanoTime();
            run.acknowledged(count, lastWrite, now);
            run.lagged(oldestMove, now);
            run.progressed(acknowledged, now);
            acknowledged = now;
        }
    }

    /** Moves this many positions, and writes them. */
    void writeMoves(int count) throws IOException, InterruptedException {
        write(table.move(count));
    }

    /** Reads all of the broker's rows on a new connection, as a new master does. Thread-safe. */
    List<Row> list() throws IOException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        try (Tidemark reader = new ClusterConnection(settings, name)) {
            RowPage page;
            do {
                String after = rows.isEmpty() ? "" : rows.get(rows.size() - 1).key();
                page = retry(() -> reader.list(after));
                rows.addAll(page.rows);
            } while (page.more);
        }
        return rows;
    }

    /** Returns how many stored rows, and rows of the slave, differ from the acknowledged writes. */
    int wrongRows() throws IOException, InterruptedException {
        return table.wrongRows(list()) + (plan.slaves() ? table.wrongRows(slave.rowsAt(sequence)) : 0);
    }

    private void write(List<Row> rows) throws IOException, InterruptedException {
        int first = 0;
        long bytes = 0;
        for (int next = 0; next < rows.size(); next++) {
            long rowBytes = 64
                    + 3L * rows.get(next).key().length()
                    + 14L * rows.get(next).size();
            if (bytes + rowBytes > REQUEST_BYTES_MAX) {
                request(rows.subList(first, next), true);
                first = next;
                bytes = 0;
            }
            bytes += rowBytes;
        }
        request(rows.subList(first, rows.size()), true);
    }

    private void request(List<Row> rows, boolean mayWait) throws IOException, InterruptedException {
        List<RejectedOffset> rejections = retry(() -> {
            sequence++;
            long mark = System.currentTimeMillis();
            return writer.write(new Write(token, sequence, seen, sequence, mark, 0, LINEAGE, rows, mayWait));
        });
        if (!rejections.isEmpty()) {
            throw new IOException(name + ": " + rejections.get(0).row + " was rejected: " + rejections.get(0).reason);
        }
    }

    private <T> T retry(Call<T> call) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + SECONDS.toNanos(RETRY_SECONDS);
        for (int pause = RETRY_MILLIS_MIN; ; pause = Math.min(2 * pause, RETRY_MILLIS_MAX)) {
            try {
                return call.run();
            } catch (IOException e) {
                boolean permanent = e instanceof RejectedException rejected && !TRANSIENT.contains(rejected.errorKind);
                if (permanent || closed || System.nanoTime() - deadline > 0) {
                    throw new IOException(name + ": " + e.getMessage(), e);
                }
                onFailure.accept(e);
                long postponed = e instanceof RejectedException rejected ? rejected.postponedMillis : 0;
                MILLISECONDS.sleep(postponed > 0 ? postponed : pause);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        writer.close();
        watcher.close();
        reporter.close();
        slave.close();
    }
}
