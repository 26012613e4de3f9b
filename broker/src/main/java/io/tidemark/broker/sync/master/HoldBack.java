package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.table.Commits;
import io.tidemark.broker.sync.term.Control;
import io.tidemark.broker.sync.term.OwnStore;
import java.util.concurrent.TimeUnit;

/**
 * Decides when the log is safe up to a position: when it is on this broker's disk, and a replica that keeps up has it too. Either
 * broker can be the next master, and needs the {@code Checkpoint} to take the offsets. Not thread-safe.
 *
 * <p>A flush can write far more than the new messages, so flushes are rationed. Under a controller, a replica that keeps up stands in
 * for the disk, because it is the next master. If this master loses power and returns before an election, it lacks the checkpoint,
 * keeps its own offsets and reports that.
 */
final class HoldBack {
    /** How long to wait for a replica. A synchronous commit must still have time to become durable. */
    private static final long REPLICA_WAIT_NANOS = Commits.TIMEOUT_NANOS * 4 / 5;

    /** A stalled replica counts again once it gets a position this quickly. */
    private static final long RECOVERED_NANOS = REPLICA_WAIT_NANOS / 2;

    /**
     * Over twice the 5 s between a healthy slave's reports. RocketMQ disconnects a slave 20 s after its last report, so a much longer wait
     * would never report a frozen one.
     */
    private static final long NOTICE_NANOS = TimeUnit.SECONDS.toNanos(12);

    /** A running master checks at least once a second. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** The first save after a commit may have read the table before it. */
    private static final int SAVES_PER_COMMIT = 2;

    private enum Replica {
        /** There is no replica, or it has all that it was asked for. */
        CURRENT,
        /** Offsets wait for the replica. */
        AWAITED,
        /** The replica has taken too long, and offsets are sent without it. */
        STALLED
    }

    private final OwnStore store;
    private final Control control;
    private final Notices notices;
    private final Environment environment;
    private long safePosition;

    /** The highest position that was found to be on disk. */
    private long flushedPosition;

    /** The highest position, up to {@link #safePosition}, that a replica is known to have had. */
    private long replicatedPosition;

    private Replica replica = Replica.CURRENT;

    /** When the replica was last {@link Replica#CURRENT}. */
    private long currentNanos;

    private long checkedNanos;

    /** A position that the replica lacks, and since when. Under traffic, it never has the newest one. */
    private long probePosition;

    private long probeNanos;

    /** The store's count of saves from which its saved table has each synchronous commit. */
    private long savesWithCommits;

    /** Until when offsets wait, so that they share the next flush. */
    private long pausedNanos;

    HoldBack(OwnStore store, Control control, Notices notices, Environment environment) {
        this.store = store;
        this.control = control;
        this.notices = notices;
        this.environment = environment;
        this.pausedNanos = environment.nanos();
    }

    /**
     * Returns for how long the next batch should not be read yet, in nanoseconds. A batch that was read now and waited for its flush would be outdated when it is
     * sent, and would delay a synchronous commit.
     */
    long pauseNanos() {
        return pausedNanos - environment.nanos();
    }

    /**
     * Reports that a synchronous commit waits for the current batch. It must survive a power cut, so until the broker has saved it, no
     * checkpoint is published that the disk lacks.
     */
    void commitWaits() {
        savesWithCommits = store.record.saves() + SAVES_PER_COMMIT;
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
        long replicated = store.log.replicatedEnd();
        followReplica(position, replicated);
        // The flush comes first, so that it runs while the replica receives.
        boolean isLocallySafe = isLocallySafe(position);
        if (position > safePosition && isLocallySafe && replica != Replica.AWAITED) {
            safePosition = position;
        }
        replicatedPosition = Math.max(replicatedPosition, Math.min(replicated, safePosition));
        return isLocallySafe && position <= safePosition;
    }

    private boolean isLocallySafe(long position) {
        if (replicaStandsIn()) {
            return store.log.end() >= position;
        }
        if (position > flushedPosition) {
            if (!control.isFlushed(position)) {
                return false;
            }
            flushedPosition = position;
            pausedNanos = environment.nanos() + TimeUnit.MILLISECONDS.toNanos(control.flushIntervalMillis());
        }
        return true;
    }

    private boolean replicaStandsIn() {
        return replica != Replica.STALLED && store.record.saves() >= savesWithCommits && store.log.hasSuccessor();
    }

    private void followReplica(long position, long replicated) {
        if (replicated >= position || !store.log.hasReplica()) {
            replica = Replica.CURRENT;
            return;
        }
        long now = environment.nanos();
        // A pause of this broker, or an outage of Tidemark, says nothing about the replica.
        currentNanos = now - checkedNanos >= PAUSE_NANOS ? now : currentNanos;
        checkedNanos = now;
        boolean hasProbe = replicated >= probePosition;
        // With a transient store pool, the position may not have left this broker yet.
        boolean keepsUp = replica == Replica.CURRENT
                || replicated >= store.log.end()
                || (hasProbe && now - probeNanos <= RECOVERED_NANOS);
        if (keepsUp || hasProbe) {
            probePosition = position;
            probeNanos = now;
        }
        if (keepsUp) {
            replica = Replica.AWAITED;
            currentNanos = now;
            control.replicate();
        } else if (now - currentNanos >= REPLICA_WAIT_NANOS) {
            replica = Replica.STALLED;
        }
        if (now - currentNanos >= NOTICE_NANOS) {
            notices.raise(Notice.STALLED_SLAVE, "behindBytes=" + (store.log.writtenEnd() - replicated));
        }
    }
}
