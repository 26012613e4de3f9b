package io.tidemark.bench.scale;

import io.tidemark.broker.wire.RejectedException;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The timeline of a run, and what the brokers observed after its warm-up. Times are nanoTime values. Thread-safe. */
final class Measurements {

    final long loadStart;
    final long measureStart;
    final long end;

    private final Histogram latencyMicros = new Histogram(3);
    private final Map<String, Long> failures = new TreeMap<>();
    private long positions;
    private long worstLagNanos;

    Measurements(ScalePlan plan, long loadStart) {
        this.loadStart = loadStart;
        measureStart = loadStart + TimeUnit.SECONDS.toNanos(plan.warmUpSeconds());
        end = measureStart + TimeUnit.SECONDS.toNanos(plan.seconds());
    }

    /** Records a write. Its latency includes its retries. */
    synchronized void acknowledged(int count, long sent, long now) {
        if (now - measureStart >= 0) {
            latencyMicros.recordValue(TimeUnit.NANOSECONDS.toMicros(now - sent));
            positions += now - end <= 0 ? count : 0;
        }
    }

    /** Records that a position which moved at {@code moved} was not durable before {@code now}. */
    synchronized void lagged(long moved, long now) {
        if (now - measureStart >= 0) {
            worstLagNanos = Math.max(worstLagNanos, now - moved);
        }
    }

    synchronized void failed(IOException failure) {
        if (System.nanoTime() - measureStart >= 0) {
            String kind = failure instanceof RejectedException rejected
                    ? rejected.errorKind()
                    : failure.getClass().getSimpleName();
            failures.merge(kind, 1L, Long::sum);
        }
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
