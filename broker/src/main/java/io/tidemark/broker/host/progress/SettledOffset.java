package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.log.WriteBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A revive offset whose retries have been written. The broker commits the offset without waiting for a retry whose message comes from
 * tiered storage or another broker. Its list of those can miss one, so an offset must also be a pass old. Not thread-safe.
 */
final class SettledOffset {
    static final long PASS_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final WriteBarrier barrier;
    private long settled = -1;
    private long candidate = -1;
    private long candidateNanos;

    /** Whether the log has the candidate's retries. Null until they have been written. */
    private @Nullable BooleanSupplier isInLog;

    SettledOffset(WriteBarrier barrier) {
        this.barrier = barrier;
    }

    /** Sets an offset that no running pass has committed. */
    void set(long offset) {
        settled = offset;
        candidate = offset;
    }

    /** @param isIdle whether no retry was in flight after {@code committed} was read */
    long update(long committed, boolean isIdle, long nowNanos) {
        if (isIdle && nowNanos - candidateNanos >= PASS_NANOS) {
            if (isInLog == null) {
                isInLog = barrier.place();
            }
            if (isInLog.getAsBoolean()) {
                settled = candidate;
            }
        }
        if (settled == candidate) {
            candidate = committed;
            candidateNanos = nowNanos;
            isInLog = null;
        }
        return Math.min(settled, committed);
    }
}
