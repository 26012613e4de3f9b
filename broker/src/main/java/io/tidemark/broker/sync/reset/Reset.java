package io.tidemark.broker.sync.reset;

import static io.tidemark.broker.sync.reset.Reader.NONE;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.wire.AdminCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one position's reset. It only decides: {@link Resets}, which guards it, supplies the broker's state and carries out
 * the results. docs/internals/broker-plugin.md has the diagram and the invariants.
 */
final class Reset {
    /** How long a followed reset still catches a consumer that has missed it, after the last sign of one. */
    static final long FOLLOWED_NANOS = TimeUnit.MINUTES.toNanos(10);

    static final long LOST_NANOS = TimeUnit.HOURS.toNanos(1);

    /** A consumer commits each of its queues every 5 s. */
    static final long HOLDER_NANOS = TimeUnit.SECONDS.toNanos(20);

    enum State {
        WAITING,
        FOLLOWED,
        LOST
    }

    /** Where a reset comes from. */
    enum Origin {
        /** Tidemark's, on an attached broker. */
        TIDEMARK,
        /** Tidemark's, in a load. A stock broker that has restarted would redirect no pull. */
        LOAD,
        /** An admin tool's, at the broker. Tidemark does not hold it. */
        BROKER
    }

    /** What to do with a commit. */
    enum Commit {
        STORE,
        DROP,
        /** Store it, and report that the reset is lost. */
        LOSES
    }

    final Origin origin;
    final long target;
    final List<Reader> readers = new ArrayList<>(1);

    /** The offset before the reset, or {@link Reader#NONE} if that is unknown. */
    final long from;

    /** The offset up to which the group had pulled before the reset. */
    long reached;

    /** The lowest offset that a consumer may have from before the reset. */
    private long oldest;

    State state = State.WAITING;
    long sinceNanos;

    /** Whether the reset is in RocketMQ's table of assigned resets. */
    boolean isAssigned;

    /** Whether a POP, or a pull that had been waiting, has taken the reset from that table. The plug-in sees neither. */
    boolean wasTakenUnseen;

    boolean hasPop;

    /** When to end the queue's long polls; null if that is not needed. */
    @Nullable
    Long wakeNanos;

    /** The admin tool's command, until a consumer has committed the target. */
    @Nullable
    AdminCommand command;

    private final boolean observes;
    private final boolean hadBacklog;

    /** Whether no consumer can undo the reset any more with a commit to a restarted broker. */
    private boolean isSettled;

    /** The consumer that has lost the reset, or has taken it and may be blocked. */
    private @Nullable Reader named;

    Reset(Origin origin, long from, long target, long reached, boolean hadBacklog, boolean observes, long nowNanos) {
        this.origin = origin;
        this.from = from;
        this.oldest = from;
        this.target = target;
        this.reached = reached;
        this.hadBacklog = hadBacklog;
        this.observes = observes;
        this.sinceNanos = nowNanos;
    }

    /** Whether Tidemark must keep its hold, from which the next master would rebuild this reset. */
    boolean isHeld() {
        return origin != Origin.BROKER && state != State.LOST && !isSettled;
    }

    /** Takes over the offsets and requests that consumers may still have from an earlier reset, or from before it. */
    void succeed(Reset earlier) {
        if (earlier.readers.stream().noneMatch(reader -> reader.state == Reader.State.CURRENT)) {
            oldest = Math.min(oldest, earlier.oldest);
            reached = Math.max(reached, earlier.reached);
        }
        for (Reader reader : earlier.readers) {
            if (reader.willQuery()) {
                // A second request would only make it pause again.
                reader.sentTo = target;
                readers.add(reader);
                wakeNanos = earlier.wakeNanos;
            } else if (!reader.requested.isEmpty()) {
                reader(reader.client, sinceNanos).requested.addAll(reader.requested);
            }
        }
    }

    /** Returns a client's reader, which is created if necessary. */
    Reader reader(Client client, long nowNanos) {
        Reader found = null;
        for (Reader reader : readers.toArray(new Reader[0])) {
            if (found != null && found.client.is(client) && reader.client.is(client)) {
                found = join(found, reader, nowNanos);
            } else if (reader.client.is(client) || (found == null && reader.client.mayBe(client))) {
                found = reader;
            }
        }
        if (found == null) {
            found = new Reader(client, nowNanos);
            readers.add(found);
        } else if (client.isRegistered() || !found.client.isRegistered()) {
            found.client = client;
        }
        return found;
    }

    /** Joins two readers, once a heartbeat has shown that a new connection belongs to a known consumer. Returns the one that stays. */
    private Reader join(Reader known, Reader later, long nowNanos) {
        if (later.state != Reader.State.UNTOLD) {
            later.requested.addAll(known.requested);
            readers.remove(known);
            return later;
        }
        readers.remove(later);
        if (known.state == Reader.State.TOLD && !known.willQuery() && later.firstPull == known.sentTo) {
            pullsFrom(known.sentTo, known, true, nowNanos);
        }
        if (later.asked != NONE) {
            known.query(later.asked, true);
        }
        return known;
    }

    /** Notes the response to a query. That ends nothing: only the sender's next pull or commit shows that it consumes. */
    void query(Sender sender, long offset, long nowNanos) {
        Reader reader = reader(sender.client, nowNanos);
        reader.query(offset, sender.kind != Sender.Kind.BYSTANDER);
    }

    /**
     * Returns the offset to which a pull must be redirected, or {@link Reader#NONE}.
     *
     * @param stored the position's offset in the broker's table
     * @param isForced whether a stock broker would redirect this pull
     */
    long pull(Sender sender, long offset, long messages, long stored, boolean isForced, long nowNanos) {
        Reader reader = reader(sender.client, nowNanos);
        reader.seenNanos = nowNanos;
        reader.chooses = sender.kind == Sender.Kind.CHOOSER;
        long resume = state == State.FOLLOWED ? stored : target;
        if (offset == reader.asked) {
            startsAfterQuery(reader, stored, nowNanos);
        } else if (reader.state == Reader.State.UNTOLD && mustTell(sender, offset == resume, isForced)) {
            reader.asked = NONE;
            reader.hasOwnOffset = true;
            reader.oldMax = Math.max(reader.oldMax, offset);
            reader.tell(resume, false, nowNanos);
            return resume;
        } else {
            continues(reader, offset, resume, nowNanos);
        }
        reader.asked = NONE;
        reader.firstPull = reader.firstPull == NONE ? offset : reader.firstPull;
        reader.pulledFrom = offset;
        reader.pulledTo = offset + messages;
        return NONE;
    }

    /** A consumer that has fetched up to the target is told too, so that it drops the messages in its cache. */
    private boolean mustTell(Sender sender, boolean isAtResume, boolean isForced) {
        if (observes || sender.mayChoose()) {
            return isForced;
        }
        return state == State.WAITING
                ? !sender.lacksSubscription()
                : state == State.FOLLOWED && sender.client.isRegistered() && !isAtResume;
    }

    /** Only an observer's table can lack the target while the reset waits. */
    private void startsAfterQuery(Reader reader, long stored, long nowNanos) {
        boolean hasTarget = state == State.FOLLOWED || stored == target;
        reader.enter(hasTarget || state == State.LOST ? Reader.State.CURRENT : Reader.State.IGNORING, nowNanos);
        reader.committed = reader.asked;
        reader.hasJumpedToCommit = false;
        if (hasTarget) {
            follow(reader, nowNanos);
        }
    }

    private void continues(Reader reader, long offset, long resume, long nowNanos) {
        switch (reader.state) {
            case UNTOLD:
                // A chooser that only passes the target on its way has not taken the reset.
                if (offset == resume
                        && (state != State.WAITING || (reader.chooses ? reader.jumpsTo(offset) : observes))) {
                    pullsFrom(resume, reader, wasTakenUnseen, nowNanos);
                } else if (observes && wasTakenUnseen) {
                    reader.tell(target, false, nowNanos);
                }
                break;
            case TOLD:
                if (offset == reader.sentTo && !(reader.wasSentRequest && reader.willQuery())) {
                    pullsFrom(offset, reader, true, nowNanos);
                } else if (reader.chooses && !reader.wasSentRequest) {
                    reader.enter(Reader.State.UNTOLD, nowNanos);
                } else if (reader.isOverdue(nowNanos)) {
                    reader.enter(Reader.State.IGNORING, nowNanos);
                }
                break;
            case PULLING:
                isSettled |= reader.chooses && offset != reader.sentTo;
                if (offset < reader.sentTo) {
                    reader.enter(Reader.State.CURRENT, nowNanos);
                }
                break;
            case IGNORING:
                if (offset == target && reader.jumpsTo(offset)) {
                    pullsFrom(target, reader, true, nowNanos);
                }
                break;
            case CURRENT:
                break;
        }
        if (reader.isBehind()) {
            reader.hasOwnOffset = true;
            reader.oldMax = Math.max(reader.oldMax, offset);
        }
    }

    /** @param wasTold false if the client came to the offset by itself, so that it has no higher one from before */
    private void pullsFrom(long offset, Reader reader, boolean wasTold, long nowNanos) {
        reader.sentTo = offset;
        // If it has pulled from before the table's old offset, another consumer has committed that.
        long lowest = reader.oldMax > 0 && reader.oldMax < oldest ? 0 : oldest;
        reader.oldMin = reader.committed != NONE ? reader.committed : wasTold ? lowest : Long.MAX_VALUE;
        reader.oldMax = Math.max(Math.max(reader.oldMax, reached), Math.max(reader.committed, reader.pulledTo));
        boolean wasIgnoring = reader.state == Reader.State.IGNORING;
        reader.enter(Reader.State.PULLING, nowNanos);
        // Another consumer may pass the target of a lost skip on its way.
        if (state != State.LOST || wasIgnoring) {
            follow(reader, nowNanos);
        }
    }

    /**
     * Decides on a consumer's commit.
     *
     * @param served the offset after the broker's last response to a pull. With a filter, that is beyond what the pull has asked for
     * @param isForced whether a stock broker would ignore this commit
     */
    Commit commit(Sender sender, long offset, long served, boolean isForced, long nowNanos) {
        Reader reader = reader(sender.client, nowNanos);
        reader.seenNanos = nowNanos;
        boolean isLateRequest = !observes && !sender.waits && reader.mayHandleRequest(offset, target);
        if (!observes
                && state == State.FOLLOWED
                && reader.hasOldPollsOffset(offset, reached, sender.isPull() ? NONE : served)) {
            reader.enter(Reader.State.UNTOLD, nowNanos);
            reader.hasOwnOffset = true;
            wakeNanos = nowNanos;
        }
        if (reader.state == Reader.State.PULLING) {
            reader.pulledTo = Math.max(reader.pulledTo, served);
            if (sender.waits || (sender.isPull() && offset == reader.sentTo) || !reader.isOldCommit(offset, nowNanos)) {
                reader.enter(Reader.State.CURRENT, nowNanos);
                isSettled = true;
            }
        } else if (reader.isBehind()) {
            commitsWhileBehind(reader, sender, offset, isForced, nowNanos);
        }
        reader.commit(offset);
        if (state == State.LOST || reader.state == Reader.State.CURRENT) {
            return isLateRequest && state != State.LOST ? Commit.DROP : Commit.STORE;
        }
        if (reader.state == Reader.State.IGNORING) {
            if (offset == target) {
                return Commit.STORE;
            }
            state = State.LOST;
            sinceNanos = nowNanos;
            named = reader;
            return Commit.LOSES;
        }
        if (state == State.FOLLOWED) {
            sinceNanos = nowNanos;
        }
        // As in RocketMQ 5, a commit that is awaited is ignored only while the reset waits.
        boolean isStored = state == State.WAITING ? offset == target : sender.waits;
        return observes || isStored ? Commit.STORE : Commit.DROP;
    }

    private void commitsWhileBehind(Reader reader, Sender sender, long offset, boolean isForced, long nowNanos) {
        boolean isUntold = reader.state == Reader.State.UNTOLD;
        boolean chooses = sender.isOutsider() || (isUntold && (reader.chooses || sender.kind == Sender.Kind.CHOOSER));
        boolean goesOn = reader.committed != NONE && offset != reader.committed && reader.isOverdue(nowNanos);
        if (isUntold && reader.asked != NONE && offset >= reader.asked && (reader.hasAskedAsConsumer || chooses)) {
            // It pulls from a slave, or not at all.
            startsAfterQuery(reader, reader.asked, nowNanos);
        } else if (!isForced && offset != target && (chooses || goesOn)) {
            // A client that was never told may have got its offset from a consumer that has followed the reset.
            boolean ignores = state == State.WAITING || (!isUntold && !chooses);
            reader.enter(ignores ? Reader.State.IGNORING : Reader.State.CURRENT, nowNanos);
        } else {
            reader.hasOwnOffset = true;
            reader.noteRegistration(sender.client, nowNanos);
        }
    }

    /** Records that the broker itself has started a POP consumer at the target. */
    void popped(long nowNanos) {
        state = State.FOLLOWED;
        sinceNanos = nowNanos;
        isSettled = true;
    }

    private void follow(Reader reader, long nowNanos) {
        if (state != State.FOLLOWED) {
            state = State.FOLLOWED;
            sinceNanos = nowNanos;
            named = hadBacklog && reader.hasOwnOffset ? reader : null;
        } else if (!reader.equals(named)) {
            named = null;
        }
        isSettled |= reader.state == Reader.State.CURRENT;
    }

    /** Whether any client has pulled or committed since the reset. */
    boolean hasPullers() {
        return readers.stream().anyMatch(reader -> reader.hasOwnOffset);
    }

    /** @param stored the position's offset in the broker's table */
    ResetStatus status(long stored, long nowNanos) {
        if (state == State.LOST) {
            return new ResetStatus(ResetStatus.Kind.LOST, named == null ? null : named.client);
        }
        Reader awaited = null;
        for (Reader reader : readers) {
            boolean hasQueue = state == State.WAITING
                    || (reader.client.isRegistered()
                            && reader.seenNanos - sinceNanos >= 0
                            && nowNanos - reader.seenNanos < HOLDER_NANOS);
            if (reader.isBehind()
                    && reader.hasOwnOffset
                    && hasQueue
                    && reader.client.link.isOpen()
                    && (awaited == null || reader.seenNanos - awaited.seenNanos > 0)) {
                awaited = reader;
            }
        }
        if (state == State.WAITING || awaited != null) {
            return new ResetStatus(ResetStatus.Kind.WAITING, awaited == null ? null : awaited.client);
        }
        if (named != null && stored == target && named.client.link.isOpen()) {
            return new ResetStatus(ResetStatus.Kind.UNMOVED, named.client);
        }
        named = null;
        return new ResetStatus(ResetStatus.Kind.FOLLOWED, null);
    }

    /** Whether the record's memory can be freed. A reset that waits never expires. */
    boolean isExpired(long stored, long nowNanos) {
        if (state == State.WAITING || isHeld()) {
            return false;
        }
        return state == State.LOST
                ? nowNanos - sinceNanos >= LOST_NANOS
                : nowNanos - sinceNanos >= FOLLOWED_NANOS && status(stored, nowNanos).kind == ResetStatus.Kind.FOLLOWED;
    }
}
