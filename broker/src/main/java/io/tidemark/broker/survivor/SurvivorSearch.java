package io.tidemark.broker.survivor;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The search for survivors in one term of a master, with the facts that concern all positions. Thread-safe. */
final class SurvivorSearch {
    /**
     * How long after the term's start a consumer can first appear as a survivor. A client learns of a new master within 30 s, and
     * commits every 5 s even while it is suspended. An offset that appears much later is more likely the application's choice.
     */
    static final long OPEN_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** The longest time for which a broker holds a client's pull, with the 5 s between its checks. */
    static final long LONG_POLL_NANOS = TimeUnit.SECONDS.toNanos(30);

    final HostBroker broker;
    final SavedMessages saved;

    /** The look-ups on the second port. They cannot be matched with the connection that pulls. */
    final LookUps secondaryLookUps = new LookUps();

    /** The log position at which the term began. */
    private final long start;

    private final long startNanos;
    private final Map<GroupQueue, WatchedPosition> positions = new ConcurrentHashMap<>();
    private volatile boolean isOpen = true;
    private volatile boolean isDispatched;
    private volatile boolean hasRecognized;

    /** The log position up to which a slave may have served this term's messages. Guarded by this watch. */
    private long slaveEnd = HostBroker.NONE;

    SurvivorSearch(HostBroker broker, SavedMessages saved, long start, long nowNanos) {
        this.broker = broker;
        this.saved = saved;
        this.start = start;
        this.startNanos = nowNanos;
    }

    /** Whether the queues show where they ended at the term's start. */
    boolean isReady() {
        if (!isDispatched) {
            isDispatched = broker.isDispatched(start);
        }
        return isDispatched;
    }

    /** Whether new survivors are still recognized. */
    boolean isOpen() {
        return isOpen;
    }

    boolean isOver() {
        return !isOpen && positions.isEmpty();
    }

    /** Whether a survivor may still come, or has yet to be sent back. A new broker has none, unless it replaces a lost store. */
    boolean expectsSurvivors() {
        return !isOver() && (start > 0 || hasRecognized);
    }

    /** Reports a survivor. */
    void recognized() {
        hasRecognized = true;
    }

    /** Returns a position's state, or null if no request of it can need a correction. */
    @Nullable
    WatchedPosition of(GroupQueue position) {
        WatchedPosition watched = positions.get(position);
        return watched != null || !isOpen
                ? watched
                : positions.computeIfAbsent(position, key -> new WatchedPosition(this, key));
    }

    void tick(long nowNanos) {
        if (isOpen && broker.continuesCleanStop()) {
            isOpen = false;
            positions.clear();
        } else if (isOpen && nowNanos - startNanos < OPEN_NANOS) {
            followSlaves();
        } else {
            isOpen = false;
            positions.values().removeIf(position -> !position.hasSurvivor());
        }
    }

    /** Returns the smaller of an offset and the end that its queue had when the term began. */
    long clampToStart(GroupQueue position, long offset) {
        return broker.clamp(position, offset, start);
    }

    boolean isBeyondQueue(GroupQueue position, long offset) {
        return broker.clamp(position, offset, Long.MAX_VALUE) < offset;
    }

    /** Whether this master has given the offset to the client in response to a look-up. */
    boolean wasLookedUp(ClientConnection connection, GroupQueue position, long offset) {
        return connection.lookUps.explain(position, offset) || secondaryLookUps.explain(position, offset);
    }

    /** Whether a client can have read this term's messages up to an offset without a pull that the watch has seen. */
    boolean mayHaveReadUnseen(ClientConnection connection, GroupQueue position, long offset) {
        Long polledNanos = connection.longPollNanos.get(position);
        if (polledNanos != null && startNanos - polledNanos < LONG_POLL_NANOS) {
            return true;
        }
        long end = followSlaves();
        return end != HostBroker.NONE && broker.clamp(position, offset, end) == offset;
    }

    /** A slave that first connects with a longer log than the master's has the lost messages, and can serve no new one. */
    private synchronized long followSlaves() {
        slaveEnd = Math.max(slaveEnd, broker.slaveEnd(slaveEnd == HostBroker.NONE ? start : Long.MAX_VALUE));
        return slaveEnd;
    }
}
