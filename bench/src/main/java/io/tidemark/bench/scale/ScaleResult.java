package io.tidemark.bench.scale;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * The figures of one run, and whether its load held.
 *
 * @param usage what the nodes used during the measurement
 * @param fileAgeMillis the longest time for which a node's consumerOffset.json stayed unchanged
 * @param listMillis the time to list one broker under load
 * @param wrongRows the stored rows that differ from the acknowledged writes
 */
record ScaleResult(
        ScalePlan plan,
        Measurements load,
        NodeMetrics nodes,
        NodeUsage usage,
        long fileAgeMillis,
        long listMillis,
        int wrongRows) {

    /** The longest time that a moved position may take to become durable. */
    static final int LAG_MILLIS_MAX = 1_000;

    static final int FILE_AGE_MILLIS_MAX = 6_000;

    /** The nodes write a sample of the history every minute. */
    private static final int SAMPLE_SECONDS = 60;

    private static final int NODES = 3;
    private static final double MEGABYTE = 1 << 20;

    /** Returns why the load did not hold; empty if it held. */
    List<String> shortfalls() {
        List<String> shortfalls = new ArrayList<>();
        if (load.worstLagMillis() > LAG_MILLIS_MAX) {
            shortfalls.add("the lag exceeded " + LAG_MILLIS_MAX + " ms");
        }
        if (fileAgeMillis > FILE_AGE_MILLIS_MAX) {
            shortfalls.add("consumerOffset.json got older than " + FILE_AGE_MILLIS_MAX + " ms");
        }
        if (nodes.leaderChanges() > 0) {
            shortfalls.add("the leader changed");
        }
        if (wrongRows > 0) {
            shortfalls.add("stored offsets are wrong");
        }
        overload().ifPresent(overload -> shortfalls.addAll(overload.shortfalls()));
        return shortfalls;
    }

    String report() {
        Histogram micros = load.latencyMicros();
        return String.format(
                Locale.ROOT,
                """
                positions/s      %,.0f achieved of %,.0f offered, in %,.0f writes/s
                write latency    p50 %.1f ms, p99 %.1f ms, p99.9 %.1f ms, max %.1f ms
                worst lag        %,d ms from a move to its acknowledgement
                oldest file      %,d ms without a new consumerOffset.json
                CPU time         %.2f us per position on the three nodes, which is %.2f cores at %,.0f writes/s
                disk writes      %.1f MB/s per node
                failed attempts  %s
                leader changes   %d
                heap             at most %,.0f MB used of %,d MB, including garbage
                snapshot         at most %.1f s and %,.0f MB
                list one broker  %,d ms for %,d positions, under load
                stored offsets   %s
                %s%s
                """,
                (double) load.positions() / plan.seconds(),
                plan.movesPerSecond(plan.positions()),
                (double) micros.getTotalCount() / plan.seconds(),
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(99) / 1e3,
                micros.getValueAtPercentile(99.9) / 1e3,
                micros.getMaxValue() / 1e3,
                load.worstLagMillis(),
                fileAgeMillis,
                // A busy node's own count arrives seconds after its CPU time was read.
                usage.cpuNanos() / 1e3 / load.positions(),
                usage.cpuNanos() / 1e9 / plan.seconds(),
                (double) micros.getTotalCount() / plan.seconds(),
                usage.writtenBytes() / MEGABYTE / NODES / plan.seconds(),
                load.failures().isEmpty() ? "none" : load.failures(),
                nodes.leaderChanges(),
                nodes.heapBytes() / MEGABYTE,
                plan.heapMegabytes(),
                nodes.snapshotSeconds(),
                nodes.snapshotBytes() / MEGABYTE,
                listMillis,
                plan.positionsOf(0),
                wrongRows == 0 ? "all correct" : wrongRows + " rows are wrong",
                overload().map(OverloadResult::report).orElse(""),
                verdict());
    }

    private Optional<OverloadResult> overload() {
        return load.overload(plan.movesPerSecond(plan.positions()));
    }

    private String verdict() {
        if (!shortfalls().isEmpty()) {
            return "The load did not hold: " + String.join(", ", shortfalls()) + ".";
        }
        return plan.seconds() >= SAMPLE_SECONDS
                ? "The load held."
                : "The load held, but only --seconds " + SAMPLE_SECONDS
                        + " is sure to include a sample of the history.";
    }
}
