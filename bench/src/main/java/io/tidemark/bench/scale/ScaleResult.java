package io.tidemark.bench.scale;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * The figures of one run, and whether its load held.
 *
 * @param listMillis the time to list one broker under load
 * @param wrongRows the stored rows that differ from the acknowledged writes
 */
record ScaleResult(ScalePlan plan, Measurements load, NodeMetrics nodes, long listMillis, int wrongRows) {

    /** The longest time that a moved position may take to become durable. */
    static final int LAG_MILLIS_MAX = 1_000;

    private static final double MEGABYTE = 1 << 20;

    /** Returns why the load did not hold; empty if it held. */
    List<String> shortfalls() {
        List<String> shortfalls = new ArrayList<>();
        if (load.worstLagMillis() > LAG_MILLIS_MAX) {
            shortfalls.add("the lag exceeded " + LAG_MILLIS_MAX + " ms");
        }
        if (nodes.leaderChanges() > 0) {
            shortfalls.add("the leader changed");
        }
        if (wrongRows > 0) {
            shortfalls.add("stored offsets are wrong");
        }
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
                failed attempts  %s
                leader changes   %d
                heap             at most %,.0f MB used of %,d MB, including garbage
                snapshot         at most %.1f s and %,.0f MB
                list one broker  %,d ms for %,d positions, under load
                stored offsets   %s
                %s
                """,
                (double) load.positions() / plan.seconds(),
                plan.movesPerSecond(plan.positions()),
                (double) micros.getTotalCount() / plan.seconds(),
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(99) / 1e3,
                micros.getValueAtPercentile(99.9) / 1e3,
                micros.getMaxValue() / 1e3,
                load.worstLagMillis(),
                load.failures().isEmpty() ? "none" : load.failures(),
                nodes.leaderChanges(),
                nodes.heapBytes() / MEGABYTE,
                plan.heapMegabytes(),
                nodes.snapshotSeconds(),
                nodes.snapshotBytes() / MEGABYTE,
                listMillis,
                plan.positionsOf(0),
                wrongRows == 0 ? "all correct" : wrongRows + " rows are wrong",
                shortfalls().isEmpty()
                        ? "The load held."
                        : "The load did not hold: " + String.join(", ", shortfalls()) + ".");
    }
}
