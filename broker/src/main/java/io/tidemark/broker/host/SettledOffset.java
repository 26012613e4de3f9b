package io.tidemark.broker.host;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A revive offset whose retries have been written. The broker commits the offset without waiting for a retry whose message comes from
 * tiered storage or another broker. Its list of those can miss one, so an offset must also be a pass old. Not thread-safe.
 */
final class SettledOffset {
    static final long PASS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** By then, RocketMQ itself has saved an offset and copied it to the slaves. */
    static final long COPY_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final WriteBarrier barrier;
    private long settled = -1;
    private long candidate = -1;
    private long candidateNanos;
    private OptionalLong failedNanos = OptionalLong.empty();

    /** Whether the log has the candidate's retries. Null until they have been written. */
    private @Nullable BooleanSupplier isInLog;

    SettledOffset(WriteBarrier barrier) {
        this.barrier = barrier;
    }

    /** Sets an offset that no running pass has committed. */
    void set(long offset) {
        settled = offset;
        candidate = offset;
        failedNanos = OptionalLong.empty();
    }

    /**
     * Reports that the store has rejected a message. The broker also passes a retry that it could not write, and only a successor with an
     * older offset makes up for that. So offsets settle no sooner than they reach a stock successor.
     */
    void writeFailed(long nowNanos) {
        failedNanos = OptionalLong.of(nowNanos);
    }

    /** @param isIdle whether no retry was in flight after {@code committed} was read */
    long update(long committed, boolean isIdle, long nowNanos) {
        boolean isDoubtful = failedNanos.isPresent() && nowNanos - failedNanos.getAsLong() < COPY_NANOS;
        if (isIdle && nowNanos - candidateNanos >= (isDoubtful ? COPY_NANOS : PASS_NANOS)) {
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
