package io.tidemark.broker.sync.reset;

import static io.tidemark.broker.sync.reset.Reset.NONE;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.wire.ResetSign;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether one client can still have an offset from before an {@link EnforcedReset}. Each state is a class with its own data, and each event
 * a method. docs/internals/broker-plugin.md has the table. Guarded by {@link Resets}.
 */
final class Reader {
    /**
     * For how long the commits of a client that reads at or beyond the target may be old ones. A lite pull consumer needs two of its 5 s
     * timers, and its application as much again. To store an old commit can skip the replay, and to drop a new one freezes the offset.
     */
    static final long DOUBT_NANOS = SECONDS.toNanos(20);

    /**
     * When to end a long poll after request 220: within the Java client's pause of 10 s, and after it has dropped its queue. The client
     * moves its offset to the queue's end when an old poll returns empty. After its pause, that would undo the reset.
     */
    private static final long WAKE_NANOS = SECONDS.toNanos(3);

    /** The targets of the requests 220 that the client has not been seen to handle, also those of earlier resets. */
    private final List<Long> requested = new ArrayList<>(0);

    private EnforcedReset reset;
    private Client client;
    private State state;

    /** When the client last pulled or committed. */
    private long seenNanos;

    /** The response to the client's query, until its next pull. */
    private long asked = NONE;

    private Sender.Kind asker = Sender.Kind.BYSTANDER;
    private Sender puller;

    /** The offset of the last pull, if that was served, and the offset after the messages that it asked for. */
    private long pulledFrom = NONE;

    private long pulledTo = NONE;
    private long committed = NONE;

    /** The last commit, if that was more than the repetition of an offset at which the client stands. */
    private long jumpedTo = NONE;

    /** The range of the offsets from before the reset that the client has pulled or committed. */
    private long ownMin = Long.MAX_VALUE;

    private long ownMax = NONE;

    /** When the client, while behind, has passed the target by itself. Telling it does not prolong the doubt. */
    private @Nullable Long passedNanos;

    /** Whether the client was last told with request 220, and not with a redirected pull, and whether it has handled one. */
    private boolean wasSentRequest;

    private boolean hasHandledRequest;
    private boolean isUnreachable;

    Reader(EnforcedReset reset, Client client) {
        this.reset = reset;
        this.client = client;
        this.puller = Sender.ofQuery(client);
        this.seenNanos = reset.now();
        this.state = new Untold();
    }

    /** A client that handles request 220 commits its target, and then queries. */
    void query(Sender sender, long offset) {
        asked = offset;
        asker = sender.kind;
        if (requested.remove(Long.valueOf(jumpedTo))) {
            committed = NONE;
            hasHandledRequest = true;
        }
        jumpedTo = NONE;
    }

    /** Returns the offset to which the pull must be redirected, or {@link Reset#NONE}. */
    long pull(Sender sender, long offset, long messages) {
        long redirect = offset == asked ? start() : state.pull(sender, offset);
        puller = sender;
        asked = NONE;
        pulledFrom = redirect == NONE ? offset : NONE;
        pulledTo = redirect == NONE ? offset + messages : NONE;
        see(offset, redirect == NONE);
        return redirect;
    }

    /** Returns whether a commit is the group's progress. This is the one place that keeps an offset from freezing, in whatever state. */
    boolean commit(Sender sender, long offset) {
        boolean mayHandleRequest = !sender.waits && mayHandleRequest(offset);
        boolean consumes = asker != Sender.Kind.BYSTANDER || sender.chooses() || puller.chooses();
        if (asked != NONE && offset >= asked && consumes && state.whyBehind() != null) {
            // It pulls from a slave, or not at all.
            start();
        } else if ((isDoubtOver(passedNanos) || isDoubtOver(state.readNanos)) && state.mayHaveReached(offset)) {
            pass(offset);
            state = new Current();
        }
        boolean isProgress = state.commit(sender, offset);
        jumpedTo = offset != committed && offset != asked ? offset : NONE;
        committed = offset;
        see(offset, offset != reset.target);
        return isProgress && !mayHandleRequest;
    }

    private boolean isDoubtOver(@Nullable Long beganNanos) {
        return beganNanos != null && reset.now() - beganNanos >= DOUBT_NANOS;
    }

    /**
     * The Java client can handle a request 220 long after it has followed that reset, or a later one. If it has got that far by itself,
     * it repeats the commit within 5 s. An admin tool's second request has dropped whatever it has fetched since the first.
     */
    private boolean mayHandleRequest(long offset) {
        return offset != committed && requested.contains(offset) && (offset != reset.target || !hasHandledRequest);
    }

    /** A client that is behind reads beyond the target once it has passed it by itself. */
    private void see(long offset, boolean isRead) {
        seenNanos = reset.now();
        if (state.whyBehind() == null) {
            passedNanos = null;
            return;
        }
        ownMin = Math.min(ownMin, offset);
        ownMax = Math.max(ownMax, offset);
        // One that has pulled from the target before it could be told has the same offsets as a follower.
        boolean passes = ownMin < reset.target
                ? offset >= reset.target
                : isUntold() && state.firstPull == reset.target && offset > reset.target;
        if (passedNanos == null && isRead && passes) {
            passedNanos = reset.now();
        }
    }

    /** Reports that the client is sent request 220. After a load, it may still have the same from the previous master. */
    void request() {
        requested.addAll(Collections.nCopies(reset.origin == EnforcedReset.Origin.LOAD ? 2 : 1, reset.target));
        wasSentRequest = true;
        jumpedTo = NONE;
        state = new Told(reset.target);
        reset.endLongPollsWithin(WAKE_NANOS);
    }

    /** Reports that request 220 could not be sent. It is not sent again, so only a pull can tell the client. */
    void requestFailed() {
        isUnreachable = true;
    }

    /** Reports a request of the same client, which may have come on another connection. */
    void reconnect(Client next) {
        client = next.isRegistered() || !client.isRegistered() ? next : client;
    }

    /** Joins a later reader, once a heartbeat has shown that its connection belongs to this client. Returns the one that stays. */
    Reader join(Reader later) {
        if (!later.isUntold()) {
            later.requested.addAll(requested);
            return later;
        }
        long pulled = later.state.firstPull;
        if (state instanceof Told && !willQuery() && pulled == ((Told) state).offset && jumpsTo(pulled)) {
            drainFrom(pulled, true);
        }
        ownMin = Math.min(ownMin, later.ownMin);
        ownMax = Math.max(ownMax, later.ownMax);
        // Before its heartbeat, it could not be told.
        state.sinceNanos = isUntold() ? reset.now() : state.sinceNanos;
        passedNanos = passedNanos == null && state.whyBehind() != null ? later.passedNanos : passedNanos;
        if (later.asked != NONE) {
            query(Sender.ofQuery(client), later.asked);
        }
        return this;
    }

    /** Returns what a later reset of the position must know of this client, or null. */
    @Nullable
    Reader succeed(EnforcedReset next) {
        if (willQuery()) {
            // A second request would only make it pause again.
            reset = next;
            ownMin = Long.MAX_VALUE;
            passedNanos = null;
            state = new Told(next.target);
            return this;
        }
        Reader successor = new Reader(next, client);
        return successor.requested.addAll(requested) ? successor : null;
    }

    private long start() {
        if (!reset.isLost() || asked == reset.target) {
            follow(0);
        }
        committed = asked;
        jumpedTo = NONE;
        state = new Current();
        return NONE;
    }

    /** @param wasTold false if the client came to the offset by itself, so that it has no higher one from before */
    private void drainFrom(long offset, boolean wasTold) {
        // Another consumer may pass the target of a lost skip on its way.
        if (!reset.isLost() || state instanceof Ignoring) {
            follow(DOUBT_NANOS);
        }
        state = new Draining(offset, wasTold);
    }

    /** Reports a commit at or beyond the target. If the reset still waits, the client has got there by itself. */
    private void pass(long offset) {
        reset.release();
        if (reset.waits()) {
            boolean hasPulledBefore = state.firstPull != NONE && state.firstPull < reset.target;
            reset.become(hasPulledBefore ? ResetSign.PASSED : ResetSign.UNSEEN, client, offset);
        } else if (state.whyBehind() != null && reset.isFollowed() && offset > reset.queue.stored()) {
            // It may overwrite the progress of the consumer that has followed.
            reset.become(ResetSign.UNSEEN, client, offset);
        } else if (state instanceof Draining
                && reset.isFollowed()
                && offset > reset.target
                && offset == ((Draining) state).oldCommit) {
            reset.become(ResetSign.OLD_OFFSET, client, offset);
        }
    }

    private void follow(long holdNanos) {
        reset.follow(client, ownMax == NONE ? NONE : ownMin, holdNanos);
    }

    private boolean commitAs(State next, Sender sender, long offset) {
        state = next;
        return next.commit(sender, offset);
    }

    private abstract class State {
        long sinceNanos = reset.now();
        long firstPull = NONE;

        /** When the client was first seen to read at or beyond the target in this state. */
        @Nullable
        Long readNanos;

        /** Watches a client that has followed the reset for a seek. One more pull can be on its way when that begins. */
        long pull(Sender sender, long offset) {
            if (sender.isSeek() || (puller.isSeek() && jumpsTo(offset))) {
                reset.seek(client, offset);
            }
            return NONE;
        }

        abstract boolean commit(Sender sender, long offset);

        /** A client that stands at the target, and is about to query, freezes nothing. */
        boolean mayHaveReached(long offset) {
            return offset > reset.target || (offset == reset.target && !willQuery());
        }

        /** Returns null if the client has taken the reset, or is known to ignore it. */
        @Nullable
        ResetSign whyBehind() {
            return null;
        }

        final void reads(boolean isAtTarget) {
            readNanos = readNanos == null && isAtTarget ? (Long) reset.now() : readNanos;
        }

        final boolean goesOn(long offset) {
            return committed != NONE && offset != committed && reset.isOverdue(client, wasSentRequest, sinceNanos);
        }
    }

    /** The client may still have an offset from before the reset. */
    private final class Untold extends State {
        /** Whether it has committed while it was registered, or on the second port. The wait for it begins then. */
        private boolean hasQueue;

        @Override
        long pull(Sender sender, long offset) {
            long resume = reset.isFollowed() ? reset.queue.stored() : reset.target;
            // A consumer that has fetched up to the target is redirected too, so that it drops its cache.
            boolean mustTell = reset.waits()
                    ? !sender.lacksSubscription()
                    : reset.isFollowed() && sender.client.isRegistered() && offset != resume;
            if (sender.mayChoose() ? reset.isForced() : mustTell) {
                wasSentRequest = false;
                state = new Told(resume);
                return resume;
            }
            firstPull = firstPull == NONE ? offset : firstPull;
            reads(reset.isFollowed() && offset >= reset.target);
            // A chooser that only passes the target on its way has not taken the reset.
            if (offset == resume && (!reset.waits() || (sender.mayChoose() && jumpsTo(offset)))) {
                if (!sender.chooses() && reset.waits()) {
                    see(offset, false);
                }
                drainFrom(resume, reset.queue.isGone() && resume == reset.target);
            }
            return NONE;
        }

        @Override
        boolean commit(Sender sender, long offset) {
            boolean chooses = sender.chooses() || puller.chooses();
            if (!reset.isForced() && offset != reset.target && (chooses || goesOn(offset))) {
                // It may have got its offset from a consumer that has followed the reset.
                return commitAs(reset.waits() ? new Ignoring(chooses) : new Current(), sender, offset);
            }
            if (!hasQueue && (sender.client.isRegistered() || sender.client.link.isSecondary())) {
                hasQueue = true;
                sinceNanos = reset.now();
            }
            return false;
        }

        @Override
        ResetSign whyBehind() {
            return pulledFrom == NONE
                    ? ResetSign.NOT_PULLING
                    : puller.chooses() ? ResetSign.CHOOSING : ResetSign.NOT_CONTINUED;
        }
    }

    /** The client's pull was redirected, or it was sent request 220. */
    private final class Told extends State {
        private final long offset;

        Told(long offset) {
            this.offset = offset;
        }

        @Override
        long pull(Sender sender, long pulled) {
            firstPull = firstPull == NONE ? pulled : firstPull;
            reads(reset.isFollowed() && !wasSentRequest && pulled >= offset);
            if (wasSentRequest && willQuery()) {
                reset.endLongPollsWithin(WAKE_NANOS);
            }
            if (asked != NONE && pulled > asked && asker == Sender.Kind.FOLLOWER && client.style == Client.Style.PUSH) {
                // It has pulled the first messages from a slave.
                start();
            } else if (pulled == offset && jumpsTo(pulled) && !(wasSentRequest && willQuery())) {
                drainFrom(offset, true);
            } else if (sender.chooses() && !wasSentRequest) {
                state = new Untold();
                return state.pull(sender, pulled);
            } else if (reset.isOverdue(client, wasSentRequest, sinceNanos)) {
                state = new Ignoring(false);
            }
            return NONE;
        }

        @Override
        boolean commit(Sender sender, long offset) {
            if (reset.isForced() || offset == reset.target || !(sender.isOutsider() || goesOn(offset))) {
                return false;
            }
            boolean chooses = sender.isOutsider();
            return commitAs(chooses && !reset.waits() ? new Current() : new Ignoring(chooses), sender, offset);
        }

        @Override
        ResetSign whyBehind() {
            return wasSentRequest && willQuery() && committed != offset ? ResetSign.PAUSING : ResetSign.NOT_CONTINUED;
        }
    }

    /** The client pulls from the new offset, but has not queried, so it may still commit an old one. A lite pull consumer does that. */
    private final class Draining extends State {
        private final long start;

        /** The client's last commit from before the reset, or else the table's offset then. */
        private final long oldCommit = committed != NONE ? committed : reset.from;

        /** The range in which a commit may be from before the reset, because the client fetches ahead of its application. */
        private final long oldMin;

        private final long oldMax = Math.max(Math.max(ownMax, pulledTo), reset.reached);

        Draining(long start, boolean wasTold) {
            this.start = start;
            // If it has pulled from before the table's old offset, another consumer has committed that.
            long lowest = ownMin < reset.oldest && ownMin != start ? 0 : reset.oldest;
            this.oldMin = committed != NONE && !reset.replacesOpenReset ? committed : wasTold ? lowest : Long.MAX_VALUE;
            reads(true);
        }

        /** From its second pull on, the next master would repeat messages if it applied the reset again. */
        @Override
        long pull(Sender sender, long offset) {
            if (offset != start) {
                reset.release();
            }
            state = offset < start ? new Current() : this;
            return super.pull(sender, offset);
        }

        @Override
        boolean commit(Sender sender, long offset) {
            boolean mayBeOld = offset < start || (offset >= oldMin && offset <= oldMax);
            if (mayBeOld && !sender.waits && !(sender.isPull() && offset == start)) {
                return false;
            }
            reset.release();
            return commitAs(new Current(), sender, offset);
        }

        /** Once the client has fetched from the target, each poll commits from there. It may have fetched the rest from a slave. */
        @Override
        boolean mayHaveReached(long offset) {
            return offset >= reset.target
                    && (offset != committed || offset <= Math.max(pulledTo, reset.queue.served()));
        }
    }

    /** The client has only offsets from after the reset. */
    private final class Current extends State {
        /**
         * A Java client without a free callback thread processes the response to an old long poll after request 220. It then commits that
         * poll's offset throughout its replay, beyond all that it has fetched since, and must be sent back.
         */
        @Override
        boolean commit(Sender sender, long offset) {
            boolean isOldPollsOffset = wasSentRequest
                    && reset.isFollowed()
                    && offset > Math.max(pulledFrom, sender.isPull() ? NONE : servedTo())
                    // RocketMQ 4 counts one message for a pull that waits.
                    && offset >= reset.reached - 1
                    && offset <= Math.max(reset.reached, ownMax);
            if (isOldPollsOffset) {
                reset.endLongPollsWithin(0);
            }
            return !isOldPollsOffset || commitAs(new Untold(), sender, offset);
        }
    }

    /** The client has continued from its own offset. */
    private final class Ignoring extends State {
        private final ResetSign sign;

        Ignoring(boolean chooses) {
            this.sign = chooses ? ResetSign.OWN_OFFSET : ResetSign.IGNORED;
        }

        @Override
        long pull(Sender sender, long offset) {
            if (offset == reset.target && jumpsTo(offset)) {
                drainFrom(offset, true);
            }
            return NONE;
        }

        @Override
        boolean commit(Sender sender, long offset) {
            if (offset == reset.target) {
                pass(offset);
            } else if (!reset.isLost()) {
                reset.become(sign, client, offset);
            }
            return true;
        }
    }

    /** Returns the offset after the last response to a pull. If the broker does not know it, the client's request stands in. */
    private long servedTo() {
        long served = reset.queue.served();
        return served == NONE ? pulledTo : served;
    }

    /** Whether a pull does not continue the previous one. */
    private boolean jumpsTo(long offset) {
        return pulledFrom == NONE || offset < pulledFrom || offset > Math.max(pulledTo, reset.queue.served());
    }

    /** Whether the client was told, and will ask for its offset again whatever happens. It then gets the latest reset's. */
    private boolean willQuery() {
        return state instanceof Told
                && asked == NONE
                && client.language == Client.Language.JAVA
                && client.style == Client.Style.PUSH;
    }

    boolean isUntold() {
        return state instanceof Untold;
    }

    boolean isCurrent() {
        return state instanceof Current;
    }

    /** Whether the client has committed the queue for so long without a query or a pull, so that only request 220 can reach it. */
    boolean isUnreached(long nanos) {
        return isUntold()
                && !isUnreachable
                && ((Untold) state).hasQueue
                && asked == NONE
                && reset.now() - state.sinceNanos >= nanos;
    }

    Client client() {
        return client;
    }

    long idleNanos() {
        return reset.now() - seenNanos;
    }

    /** Returns why the reset waits for this client, or null if it does not. */
    @Nullable
    ResetStatus awaited() {
        ResetSign sign = state.whyBehind();
        return sign != null && ownMax != NONE && client.link.isOpen()
                ? new ResetStatus(sign, client, reset.target, committed)
                : null;
    }
}
