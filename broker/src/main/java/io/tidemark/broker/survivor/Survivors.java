package io.tidemark.broker.survivor;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the consumers that survive a failover from skipping messages. A consumer can read messages that the next master never gets.
 * That master stores new messages under the same offsets, and the consumer would continue after them. Thread-safe, and never waits.
 */
public final class Survivors {
    private final HostBroker broker;
    private final SavedMessages saved;
    private final LongSupplier nanoClock;

    /** Null while the broker is no master. It outlasts a master's re-election, which shortens no log. */
    private volatile @Nullable SurvivorSearch watch;

    /** Until when a pull from the last term as master may still arrive in the waiting list. Belongs to the thread that ticks. */
    private long pollsEndNanos;

    /** The end of the log when the broker started, or was last seen as no master. */
    private volatile long endBeforeTerm;

    /** Must be called before the broker accepts messages. */
    public Survivors(HostBroker broker, SavedMessages saved, LongSupplier nanoClock) {
        this.broker = broker;
        this.saved = saved;
        this.nanoClock = nanoClock;
        this.pollsEndNanos = nanoClock.getAsLong();
        this.endBeforeTerm = broker.logEnd();
        followRole();
    }

    /** Follows the broker's role and its slaves. Must be called more often than either can change. */
    public void tick() {
        // Read before the role, so that it includes no message of a new term.
        long logEnd = broker.logEnd();
        SurvivorSearch current = watch();
        long nowNanos = nanoClock.getAsLong();
        if (current != null) {
            pollsEndNanos = nowNanos + SurvivorSearch.LONG_POLL_NANOS;
            current.tick(nowNanos);
            return;
        }
        endBeforeTerm = logEnd;
        if (!saved.observes && nowNanos - pollsEndNanos < 0) {
            // They would return the next master's messages, and that master would take their consumers for survivors.
            broker.endLongPolls();
        }
    }

    /** Whether the master's requests need not be reported for the rest of its term. */
    public boolean isIdle() {
        SurvivorSearch current = watch();
        return current != null && current.isOver();
    }

    /** Whether the broker is master, and would leave no survivor to its next start. */
    public boolean leavesNone() {
        SurvivorSearch current = watch();
        return current != null && !current.expectsSurvivors();
    }

    /** Returns what to do with a pull, or null to serve it as it is. */
    public @Nullable Correction pull(ClientConnection connection, GroupQueue position, Pull pull) {
        SurvivorSearch current = readyWatch();
        if (current == null) {
            if (pull.offset == broker.queueEnd(position)) {
                connection.longPollNanos.put(position, nanoClock.getAsLong());
            } else {
                connection.longPollNanos.remove(position);
            }
            return null;
        }
        WatchedPosition watched = current.of(position);
        Correction correction = watched == null ? null : watched.pull(connection, pull, nanoClock.getAsLong());
        return saved.observes ? null : correction;
    }

    /**
     * Returns the offset to store for a commit.
     *
     * @param isOutsider whether the commit is synchronous, and its connection is not registered for the group
     */
    public long commit(ClientConnection connection, GroupQueue position, long offset, boolean isOutsider) {
        WatchedPosition watched = watched(position);
        long stored = watched == null ? offset : watched.commit(connection, offset, isOutsider, nanoClock.getAsLong());
        return saved.observes ? offset : stored;
    }

    /** Reports a request for a group's offset. */
    public void queried(ClientConnection connection, GroupQueue position) {
        WatchedPosition watched = watched(position);
        if (watched != null) {
            watched.queried(connection);
        }
    }

    /** Reports a reset, whether it was made at the broker or in Tidemark. */
    public void reset(GroupQueue position) {
        WatchedPosition watched = watched(position);
        if (watched != null) {
            watched.reset();
        }
    }

    /** Returns where to report a connection's look-ups. */
    public LookUps lookUps(ClientConnection connection) {
        SurvivorSearch current = watch();
        return connection.isSecondary && current != null ? current.secondaryLookUps : connection.lookUps;
    }

    private @Nullable WatchedPosition watched(GroupQueue position) {
        SurvivorSearch current = readyWatch();
        return current == null ? null : current.of(position);
    }

    private @Nullable SurvivorSearch readyWatch() {
        SurvivorSearch current = watch();
        return current != null && current.isReady() ? current : null;
    }

    private @Nullable SurvivorSearch watch() {
        SurvivorSearch current = watch;
        return broker.isMaster() == (current != null) ? current : followRole();
    }

    private synchronized @Nullable SurvivorSearch followRole() {
        if (!broker.isMaster()) {
            watch = null;
        } else if (watch == null) {
            // After 5.5.1, the epoch of a restarted master still begins at its election.
            // A slave may just have cut its log.
            long start = Math.max(broker.epochStart(), Math.min(endBeforeTerm, broker.logEnd()));
            watch = new SurvivorSearch(broker, saved, start, nanoClock.getAsLong());
        }
        return watch;
    }
}
