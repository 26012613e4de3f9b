package io.tidemark.bench.history;

import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.snapshot.OffsetSnapshotWriter;
import io.tidemark.core.snapshot.SnapshotOrigin;
import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.EndedProgram;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.failover.cluster.ScriptLauncher;
import io.tidemark.failover.report.Machine;
import io.tidemark.raft.identity.BootstrapFile;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.testkit.table.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;

/** Starts a node with a {@link SimulatedWeek}, and times reads of single groups through the Java client. */
final class WeekReads {

    private static final double MEGABYTE = 1e6;

    private final SimulatedWeek week;
    private final PrintWriter out;
    private final SplittableRandom random = new SplittableRandom();

    WeekReads(SimulatedWeek week, PrintWriter out) {
        this.week = week;
        this.out = out;
    }

    void run(Path directory, int reads) throws IOException, InterruptedException, TidemarkException {
        out.printf(Locale.ROOT, "%nSimulating a week of %,d moving positions ...%n", week.positions());
        try (LocalCluster cluster = new LocalCluster(
                directory, List.of("127.0.0.1"), new ScriptLauncher(Machine.tree(), "1g", List.of()))) {
            cluster.set("positionsMax", Long.toString(2 * week.positions()));
            ClusterNode node = cluster.form();
            node.stop();
            SimulatedWeek.Size size = week.record(node.data(), restore(node));
            double perMillion = 1e6 / week.positions() / MEGABYTE;
            out.printf(
                    Locale.ROOT,
                    "Disk per million moving positions: %,.0f MB for the week; each day after the first adds %,.0f MB%n",
                    size.bytes() * perMillion,
                    size.dayBytes() * perMillion);
            cluster.start();
            try (TidemarkClient client = cluster.client()) {
                time(reads(client), reads); // warms up the node and the client
                report(time(reads(client), reads));
            }
        }
    }

    /** Restores the week's last table on the node, and returns the id of its new cluster. */
    private String restore(ClusterNode node) throws IOException {
        Path backup = node.directory().resolve("backup.json");
        new OffsetSnapshotWriter()
                .write(week.lastTable(), new SnapshotOrigin(UUID.randomUUID().toString(), node.name()), backup);
        EndedProgram restore = EndedProgram.of(List.of(
                Machine.tree().resolve("scripts/tidemark").toString(),
                "restore",
                backup.toString(),
                "--config",
                node.directory().resolve("tidemark.conf").toString(),
                "--replace",
                "--execute"));
        if (!restore.isGood()) {
            throw new IOException("cannot restore the table: " + restore.said());
        }
        return new BootstrapFile(DataDirectory.at(node.data()))
                .peek()
                .orElseThrow()
                .clusterId();
    }

    /** One kind of read of a group. It returns whether its result is complete. */
    private interface Read {
        boolean of(String group) throws TidemarkException;
    }

    private Map<String, Read> reads(TidemarkClient client) {
        long recentMillis = week.endMillis - Duration.ofHours(2).toMillis();
        Map<String, Read> reads = new LinkedHashMap<>();
        reads.put("describe", group -> client.describeGroup(group).positions().size() == SimulatedWeek.GROUP_POSITIONS);
        reads.put("history", group -> {
            HistoryResult<?> events = client.history().events(HistoryQuery.ofGroup(group));
            return events.complete() && !events.items().isEmpty();
        });
        reads.put("as of, week", group -> asOf(client, group, week.startMillis));
        // The slowest as-of read: it needs the most samples, and the table.
        reads.put("as of, recent", group -> asOf(client, group, recentMillis));
        return reads;
    }

    private boolean asOf(TidemarkClient client, String group, long earliestMillis) throws TidemarkException {
        Instant time = Instant.ofEpochMilli(random.nextLong(earliestMillis, week.endMillis));
        HistoryResult<?> offsets = client.history().asOf(group, time);
        return offsets.complete() && offsets.items().size() == SimulatedWeek.GROUP_POSITIONS;
    }

    /** Returns the latencies of each kind of read, in nanoseconds. The kinds take turns. */
    private Map<String, long[]> time(Map<String, Read> kinds, int reads) throws IOException, TidemarkException {
        Map<String, long[]> nanos = new LinkedHashMap<>();
        for (int i = 0; i < reads; i++) {
            String group = SimulatedWeek.group(random.nextInt(week.readGroups()));
            for (Map.Entry<String, Read> kind : kinds.entrySet()) {
                long start = System.nanoTime();
                if (!kind.getValue().of(group)) {
                    throw new IOException("the read '" + kind.getKey() + "' of " + group + " is incomplete");
                }
                long elapsed = System.nanoTime() - start;
                nanos.computeIfAbsent(kind.getKey(), name -> new long[reads])[i] = elapsed;
            }
        }
        return nanos;
    }

    private void report(Map<String, long[]> nanos) {
        Table table = new Table().left("one group").right("median ms", "p99 ms", "x describe");
        nanos.values().forEach(Arrays::sort);
        long[] describes = nanos.values().iterator().next();
        int median = describes.length / 2;
        nanos.forEach((name, sorted) -> table.row(
                name,
                Table.number(sorted[median] / 1e6, 2),
                Table.number(sorted[sorted.length * 99 / 100] / 1e6, 2),
                Table.number((double) sorted[median] / describes[median], 2)));
        out.println();
        table.text().forEach(out::println);
    }
}
