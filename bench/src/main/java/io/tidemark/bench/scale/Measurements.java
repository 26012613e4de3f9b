package io.tidemark.bench.scale;

import io.tidemark.broker.wire.RejectedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The timeline of a run, and what the brokers observed after its warm-up. Times are nanoTime values. Thread-safe. */
final class Measurements {

    /** For how long the usual load continues after an overload. */
    static final int RECOVERY_SECONDS = 20;

    /** The first two thirds of the warm-up have the load divided by this, which leaves CPU time for the nodes' compilers. */
    private static final int GENTLE_DIVISOR = 10;

    private static final int PEAK_SECONDS = 5;

    final long loadStart;
    final long measureStart;
    final long measureEnd;
    final long overloadEnd;
    final long end;

    private final long gentleNanos;
    private final Histogram latencyMicros = new Histogram(3);
    private final Map<String, Long> failures = new TreeMap<>();
    private long positions;
    private long worstLagNanos;
    private final int overloadFactor;

    /** The positions acknowledged in each second of the overload. */
    private final long[] overloadPositions;

    private long overloadWrites;
    private long stallNanos;
    private long promotionNanos;
    private long commitNanos;
    private long recoveryNanos;

    Measurements(ScalePlan plan, long loadStart) {
        this.loadStart = loadStart;
        overloadFactor = plan.overload().factor();
        overloadPositions = new long[plan.overload().seconds()];
        measureStart = loadStart + TimeUnit.SECONDS.toNanos(plan.warmUpSeconds());
        gentleNanos = (measureStart - loadStart) / 3 * 2;
        measureEnd = measureStart + TimeUnit.SECONDS.toNanos(plan.seconds());
        overloadEnd = measureEnd + TimeUnit.SECONDS.toNanos(plan.overload().seconds());
        end = overloadEnd + TimeUnit.SECONDS.toNanos(plan.overload().seconds() == 0 ? 0 : RECOVERY_SECONDS);
    }

    /** Returns how long the usual load would take to move what has moved by a time. */
    long loadNanos(long time) {
        long gentle = Math.min(time - loadStart, gentleNanos);
        long overload = Math.min(Math.max(0, time - measureEnd), overloadEnd - measureEnd);
        return time - loadStart - gentle + gentle / GENTLE_DIVISOR + (overloadFactor - 1) * overload;
    }

    /** Returns the pause between two writes at a time, given the usual one. */
    long pauseNanos(long time, long usualNanos) {
        return time - loadStart < gentleNanos ? GENTLE_DIVISOR * usualNanos : usualNanos;
    }

    /** The inverse of {@link #loadNanos}. */
    long timeOf(long loadNanos) {
        long gentle = Math.min(loadNanos, gentleNanos / GENTLE_DIVISOR);
        long overload =
                Math.min(Math.max(0, loadNanos - loadNanos(measureEnd)) / overloadFactor, overloadEnd - measureEnd);
        return loadStart + loadNanos + (GENTLE_DIVISOR - 1) * gentle - (overloadFactor - 1) * overload;
    }

    /** Records a write. Its latency includes its retries. */
    synchronized void acknowledged(int count, long sent, long now) {
        if (isMeasured(sent, now)) {
            latencyMicros.recordValue(TimeUnit.NANOSECONDS.toMicros(now - sent));
        }
        if (isMeasured(now, now)) {
            positions += count;
        } else if (now - measureEnd > 0 && now - overloadEnd < 0) {
            overloadPositions[(int) TimeUnit.NANOSECONDS.toSeconds(now - measureEnd)] += count;
            overloadWrites++;
        }
    }

    /** Records the time between two acknowledged writes of one broker. */
    synchronized void progressed(long before, long now) {
        if (now - measureEnd > 0) {
            stallNanos = Math.max(stallNanos, now - before);
        }
    }

    /** Records the durations of a promotion and of a synchronous commit during the overload. */
    synchronized void probed(long promotion, long commit) {
        promotionNanos = Math.max(promotionNanos, promotion);
        commitNanos = Math.max(commitNanos, commit);
    }

    /** Records that a position which moved at {@code moved} was not durable before {@code now}. */
    synchronized void lagged(long moved, long now) {
        if (isMeasured(moved, now)) {
            // The time in the overload has limits of its own.
            long inOverload = overloadPositions.length == 0 ? 0 : Math.max(0, now - measureEnd);
            worstLagNanos = Math.max(worstLagNanos, now - moved - inOverload);
        }
        if (now - moved > TimeUnit.MILLISECONDS.toNanos(ScaleResult.LAG_MILLIS_MAX)) {
            recoveryNanos = Math.max(recoveryNanos, now - overloadEnd);
        }
    }

    /** Whether a span overlaps the measurement. */
    private boolean isMeasured(long from, long to) {
        return to - measureStart >= 0 && from - measureEnd <= 0;
    }

    synchronized void failed(IOException failure) {
        if (System.nanoTime() - measureStart >= 0) {
            String kind = failure instanceof RejectedException rejected
                    ? rejected.errorKind
                    : failure.getClass().getSimpleName();
            failures.merge(kind, 1L, Long::sum);
        }
    }

    /** Returns the figures of the overload, if the run had one. */
    synchronized Optional<OverloadResult> overload(double usualMovesPerSecond) {
        int seconds = overloadPositions.length;
        if (seconds == 0) {
            return Optional.empty();
        }
        int span = Math.min(PEAK_SECONDS, seconds);
        double peak = positions * 1e9 / (measureEnd - measureStart);
        for (int from = 0; from + span <= seconds; from++) {
            peak = Math.max(
                    peak,
                    (double) Arrays.stream(overloadPositions, from, from + span).sum() / span);
        }
        return Optional.of(new OverloadResult(
                (double) Arrays.stream(overloadPositions).sum() / seconds,
                // A burst that clears a backlog can exceed what is offered.
                Math.min(peak, overloadFactor * usualMovesPerSecond),
                (double) overloadWrites / seconds,
                TimeUnit.NANOSECONDS.toMillis(stallNanos),
                TimeUnit.NANOSECONDS.toMillis(promotionNanos),
                TimeUnit.NANOSECONDS.toMillis(commitNanos),
                TimeUnit.NANOSECONDS.toMillis(recoveryNanos)));
    }

    synchronized long positions() {
        return positions;
    }

    synchronized long worstLagMillis() {
        return TimeUnit.NANOSECONDS.toMillis(worstLagNanos);
    }

    synchronized Histogram latencyMicros() {
        return latencyMicros.copy();
    }

    /** Returns the number of failed attempts by kind. */
    synchronized Map<String, Long> failures() {
        return new TreeMap<>(failures);
    }
}
