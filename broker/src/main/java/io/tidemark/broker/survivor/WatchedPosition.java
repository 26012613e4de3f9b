package io.tidemark.broker.survivor;

import io.tidemark.broker.survivor.Correction.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of one position in one term of a master. Each is checked when it first appears: it is a {@link Survivor} if its offset
 * is beyond the end that the queue had at the term's start, and cannot have come from this term. Thread-safe.
 */
final class WatchedPosition {
    /** Longer than the two 5 s timers through which a lite pull consumer commits, and than the 20 s between renewals of a lock. */
    static final long STALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final SurvivorSearch watch;
    private final GroupQueue position;

    /** Whether the group had an offset here before its first request in this term. */
    private final boolean hadOffset;

    private final List<Reader> readers = new ArrayList<>(1);

    /** The connections that have asked for the group's offset, as a consumer without one in its memory does. */
    private final List<ClientConnection> askers = new ArrayList<>(0);

    /** Whether an unknown client may have got any offset within the queue from this master. */
    private boolean isAnyOffsetExplained;

    private boolean wasReset;

    /** The group's last commit that refers to this log. */
    private long progress;

    /** The highest commit that was lowered, until the skip that it would have caused has been counted. */
    private long withheld;

    /** The offset up to which messages have been counted as saved, or have been served to the group. */
    private long countedEnd;

    /** On an observer, a survivor's offset beyond the queue. Its skip ends only where the broker moves it, and the queue grows until then. */
    private long skippingFrom;

    private static final class Reader {
        final ClientConnection connection;

        /** Null if the consumer's offsets refer to this log. */
        @Nullable
        Survivor survivor;

        /** The offset of the last pull that was served, or -1. */
        long pulled = -1;

        Reader(ClientConnection connection, @Nullable Survivor survivor) {
            this.connection = connection;
            this.survivor = survivor;
        }
    }

    WatchedPosition(SurvivorSearch watch, GroupQueue position) {
        this.watch = watch;
        this.position = position;
        this.hadOffset = watch.broker.hasOffset(position);
    }

    synchronized boolean hasSurvivor() {
        dropClosed();
        return readers.stream().anyMatch(reader -> reader.survivor != null);
    }

    /** Reports a reset. It decides where the group continues. */
    synchronized void reset() {
        wasReset = true;
        skippingFrom = 0;
        withheld = 0;
        readers.forEach(reader -> reader.survivor = null);
    }

    synchronized void queried(ClientConnection connection) {
        dropClosed();
        if (!askers.contains(connection)) {
            askers.add(connection);
        }
        isAnyOffsetExplained |= connection.isSecondary;
        // A stock broker would start this consumer at the commit that was lowered.
        countSaved(withheld);
        withheld = 0;
    }

    /** Returns the offset to store for a commit. */
    synchronized long commit(ClientConnection connection, long offset, boolean isOutsider, long nowNanos) {
        Reader reader = find(connection);
        boolean isKnown = reader != null && reader.connection.equals(connection);
        if (isOutsider && !isKnown) {
            // Admin tools reset a stopped group in this way.
            reset();
            return offset;
        }
        if (reader == null) {
            Survivor survivor = isConsumer(connection) ? recognize(connection, offset) : null;
            if (survivor == null) {
                return offset;
            }
            reader = add(connection, survivor);
        } else if (reader.survivor != null && reader.survivor.advancesUnseen(offset)) {
            // It either finishes its cached messages, or reads from a slave and will never pull here.
            reader.survivor = recognize(connection, offset);
        }
        return commit(reader, offset, false, nowNanos);
    }

    private long commit(Reader reader, long offset, boolean isWithPull, long nowNanos) {
        Survivor survivor = reader.survivor;
        if (survivor == null && isStale(reader, offset, isWithPull)) {
            survivor = Survivor.withStaleCommit(resumeFor(offset), offset);
            reader.survivor = survivor;
        }
        if (survivor == null || !survivor.commit(offset, nowNanos) || wasLookedUp(reader, offset)) {
            reader.survivor = null;
            progress = offset;
            return offset;
        }
        survivor.raiseResume(progress);
        withheld = survivor.isReading() ? withheld : Math.max(withheld, offset);
        return Math.min(offset, survivor.resume());
    }

    /** Whether a consumer commits messages that it cannot have got from this master, although its pulls are right. */
    private boolean isStale(Reader reader, long commit, boolean isWithPull) {
        return commit > reader.pulled
                && !wasReset
                && watch.isOpen()
                && resumeFor(commit) < commit
                && ((isWithPull && !askers.contains(reader.connection)) || watch.isBeyondQueue(position, commit));
    }

    /** Returns what to do with a pull, or null to serve it as it is. */
    synchronized @Nullable Correction pull(ClientConnection connection, Pull pull, long nowNanos) {
        if (skippingFrom > 0) {
            count(countedEnd, Math.min(pull.offset, skippingFrom));
            skippingFrom = watch.broker.queueEnd(position) < pull.offset ? skippingFrom : 0;
        }
        Reader reader = find(connection);
        if (reader == null) {
            reader = add(
                    connection,
                    !pull.isStandalone || isConsumer(connection) ? recognize(connection, pull.offset) : null);
        }
        Survivor survivor = reader.survivor;
        if (survivor != null && !survivor.isReading()) {
            survivor.raiseResume(progress);
            survivor.pulledAt(pull.offset);
            reader.survivor = isSeek(pull) || wasLookedUp(reader, pull.offset) ? null : survivor;
            withheld = 0;
        }
        long served = reader.pulled;
        reader.pulled = pull.offset;
        long commit = pull.commit == Pull.NO_COMMIT ? Pull.NO_COMMIT : commit(reader, pull.commit, true, nowNanos);
        survivor = reader.survivor;
        if (survivor == null) {
            countedEnd = skippingFrom > 0 ? countedEnd : Math.max(countedEnd, pull.offset);
            return null;
        }
        Action action = decide(reader, survivor, pull, nowNanos);
        reader.pulled = action == Action.SERVE ? pull.offset : served;
        return new Correction(action, action == Action.WAIT ? pull.offset : survivor.resume(), commit);
    }

    private Action decide(Reader reader, Survivor survivor, Pull pull, long nowNanos) {
        if (survivor.isReading()) {
            return Action.SERVE;
        }
        if (!survivor.hasPulled()) {
            watch.saved.found(position, pull.offset, survivor.resume());
            countSaved(pull.offset);
        }
        withheld = 0;
        if (watch.saved.observes) {
            countedEnd = Math.max(countedEnd, survivor.resume());
            skippingFrom = watch.broker.queueEnd(position) < pull.offset ? pull.offset : 0;
            reader.survivor = null;
            return Action.SERVE;
        }
        // A broadcasting consumer commits nothing. An orderly one finishes its cached messages first in any case.
        long stallNanosMax = watch.broker.isBroadcasting(position.group)
                ? 0
                : watch.broker.isLocked(position) ? SurvivorSearch.OPEN_NANOS : STALL_NANOS_MAX;
        return survivor.sendBack(pull, watch.isBeyondQueue(position, pull.offset), stallNanosMax, nowNanos);
    }

    /** Programs that set a new group's offsets send no heartbeat. */
    private boolean isConsumer(ClientConnection connection) {
        return hadOffset || connection.clientId(position.group) != null;
    }

    /** Returns a survivor if a client that appears with this offset must have it from an earlier master. */
    private @Nullable Survivor recognize(ClientConnection connection, long offset) {
        dropClosed();
        long resume = wasReset || !watch.isOpen() ? offset : resumeFor(offset);
        if (resume == offset || watch.wasLookedUp(connection, position, offset)) {
            return null;
        }
        boolean mayBeOfThisTerm = !watch.isBeyondQueue(position, offset)
                && (isAnyOffsetExplained
                        || askers.contains(connection)
                        || readers.stream().anyMatch(reader -> mayHavePassedOffsetTo(reader, connection))
                        || watch.mayHaveReadUnseen(connection, position, offset));
        if (mayBeOfThisTerm) {
            return null;
        }
        watch.recognized();
        return new Survivor(resume);
    }

    /** Whether a new connection may be the reader's client again, or have its offset from a store outside the broker. */
    private boolean mayHavePassedOffsetTo(Reader reader, ClientConnection newcomer) {
        if (reader.pulled < 0) {
            return false;
        }
        String readerId = reader.connection.clientId(position.group);
        String newcomerId = newcomer.clientId(position.group);
        return readerId == null
                || (newcomerId == null ? reader.connection.host.equals(newcomer.host) : newcomerId.equals(readerId))
                || !(askers.contains(reader.connection) || watch.broker.isBroadcasting(position.group));
    }

    /** The broker moves a pull from beyond the queue anyway. For a group that has read here, it then takes the safer offset. */
    private boolean isSeek(Pull pull) {
        return pull.isManual() && !(hadOffset && watch.isBeyondQueue(position, pull.offset));
    }

    private boolean wasLookedUp(Reader reader, long offset) {
        return watch.wasLookedUp(reader.connection, position, offset);
    }

    private long resumeFor(long offset) {
        return progress >= offset ? offset : Math.max(progress, watch.clampToStart(position, offset));
    }

    /** Counts the messages that a consumer would skip if it continued at an offset. The broker lowers that to the queue's end. */
    private void countSaved(long offset) {
        count(offset == 0 ? 0 : Math.max(countedEnd, resumeFor(offset)), offset);
    }

    private void count(long from, long offset) {
        long to = offset > from ? Math.min(offset, watch.broker.queueEnd(position)) : from;
        if (to > from) {
            watch.saved.add(position, from, to);
            countedEnd = to;
        }
    }

    private @Nullable Reader find(ClientConnection connection) {
        Reader paired = null;
        for (Reader reader : readers) {
            if (reader.connection.equals(connection)) {
                return reader;
            }
            paired = reader.connection.isPairedWith(connection) && reader.connection.isOpen() ? reader : paired;
        }
        return paired;
    }

    private Reader add(ClientConnection connection, @Nullable Survivor survivor) {
        Reader reader = new Reader(connection, survivor);
        readers.add(reader);
        return reader;
    }

    private void dropClosed() {
        askers.removeIf(connection -> !connection.isOpen());
        readers.removeIf(reader -> {
            boolean isClosed = !reader.connection.isOpen();
            isAnyOffsetExplained |= isClosed && reader.pulled >= 0;
            return isClosed;
        });
    }
}
