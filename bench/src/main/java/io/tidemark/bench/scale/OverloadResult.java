package io.tidemark.bench.scale;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The figures of an overload, and whether the cluster tolerated it.
 *
 * @param peakPerSecond the throughput of the overload's best 5 s, or of the measurement before it if that is higher
 * @param stallMillis the longest time between two acknowledged writes of one broker
 * @param promotionMillis the longest time to claim a broker and load its offsets
 * @param commitMillis the longest time for a write that may not wait
 * @param recoveryMillis for how long after the overload some move still took too long to become durable
 */
record OverloadResult(
        double positionsPerSecond,
        double peakPerSecond,
        double writesPerSecond,
        long stallMillis,
        long promotionMillis,
        long commitMillis,
        long recoveryMillis) {

    static final int PEAK_PERCENT_MIN = 70;
    static final int STALL_MILLIS_MAX = 10_000;
    static final int RECOVERY_MILLIS_MAX = 10_000;

    List<String> shortfalls() {
        List<String> shortfalls = new ArrayList<>();
        if (100 * positionsPerSecond < PEAK_PERCENT_MIN * peakPerSecond) {
            shortfalls.add("the throughput fell below " + PEAK_PERCENT_MIN + " % of its peak");
        }
        if (stallMillis > STALL_MILLIS_MAX) {
            shortfalls.add("a broker made no progress for " + STALL_MILLIS_MAX + " ms");
        }
        if (Math.max(promotionMillis, commitMillis) > STALL_MILLIS_MAX) {
            shortfalls.add("a promotion or a synchronous commit starved");
        }
        if (recoveryMillis > RECOVERY_MILLIS_MAX) {
            shortfalls.add("the lag was not normal " + RECOVERY_MILLIS_MAX + " ms after the overload");
        }
        return shortfalls;
    }

    String report() {
        return String.format(
                Locale.ROOT,
                """
                overload         %,.0f positions/s achieved, %.0f %% of the peak, in %,.0f writes/s
                  longest waits  %,d ms between a broker's writes, %,d ms for a promotion, %,d ms for a synchronous commit
                  recovery       the lag was normal %,d ms after its end
                """,
                positionsPerSecond,
                100 * positionsPerSecond / peakPerSecond,
                writesPerSecond,
                stallMillis,
                promotionMillis,
                commitMillis,
                recoveryMillis);
    }
}
