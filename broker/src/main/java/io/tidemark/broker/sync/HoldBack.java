package io.tidemark.broker.sync;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the log is safe up to a position: when a replica has it or, without a replica that keeps up, when it is on
 * disk. An offset that is sent earlier would be of no use, because the next master's log might lack its {@link Checkpoint}.
 * Not thread-safe.
 */
final class HoldBack {
    /** How long to wait for a replica. Shorter than the timeout of a synchronous commit. */
    private static final long REPLICA_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(2_000);

    private static final long NOTICE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Context context;
    private long safePosition;
    /** The highest position, up to {@link #safePosition}, that a replica is known to have had. */
    private long replicatedPosition;
    /** Since when the replica has lacked what was asked for; null while it keeps up. */
    private @Nullable Long behindNanos;

    HoldBack(Context context) {
        this.context = context;
    }

    /** Returns the highest position that was found to be safe. */
    long safePosition() {
        return safePosition;
    }

    long replicatedPosition() {
        return replicatedPosition;
    }

    /** May flush the log, so it can block on the disk. */
    boolean isSafe(long position) {
        long replicated = context.log.replicatedEnd();
        boolean hasReplica = context.log.hasReplica();
        // After a stall, the replica has caught up once it has all that was sent without it.
        boolean caughtUp = replicated >= position || (replicated >= safePosition && safePosition > replicatedPosition);
        if (!hasReplica || caughtUp) {
            behindNanos = null;
        }
        boolean isReplicated = hasReplica && replicated >= position;
        boolean waitsForReplica = hasReplica && !isReplicated && !isStalled(replicated);
        boolean safe = position <= safePosition || isReplicated || (!waitsForReplica && isLocallySafe(position));
        if (safe) {
            safePosition = Math.max(safePosition, position);
        }
        replicatedPosition = Math.max(replicatedPosition, Math.min(replicated, safePosition));
        return safe;
    }

    /** An observer may not flush the log. If a power cut takes its checkpoint, the next master keeps its own offsets. */
    private boolean isLocallySafe(long position) {
        return context.observes ? context.log.end() >= position : context.log.isFlushed(position);
    }

    private boolean isStalled(long replicated) {
        long now = context.nanos();
        if (behindNanos == null) {
            behindNanos = now;
        }
        if (now - behindNanos >= NOTICE_NANOS) {
            context.notices.raise(Notice.STALLED_SLAVE, "behindBytes=" + (context.log.writtenEnd() - replicated));
        }
        return now - behindNanos >= REPLICA_WAIT_NANOS;
    }
}
