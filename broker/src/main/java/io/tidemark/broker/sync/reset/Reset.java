package io.tidemark.broker.sync.reset;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.ResetSign;
import org.jspecify.annotations.Nullable;

/**
 * The reset of one position, and its outcome: it waits, was followed or was lost. The subclasses decide which pulls and commits change
 * that. docs/internals/broker-plugin.md has the table of states and events. Guarded by {@link Resets}.
 */
abstract class Reset {
    static final long NONE = -1;

    /** How long a consumer may go on from its own offset after it was told. Most clients need at most 30 s. */
    static final long GRACE_NANOS = SECONDS.toNanos(45);

    /** The same after request 220. The C++ client needs 2 minutes, and the Java client 10 s for each broker and topic. */
    static final long REQUEST_GRACE_NANOS = MINUTES.toNanos(10);

    /** How long a followed reset still catches a consumer that has missed it, after the last sign of one. */
    private static final long FOLLOWED_NANOS = MINUTES.toNanos(10);

    private static final long LOST_NANOS = MINUTES.toNanos(60);

    final ResetQueue queue;
    final long target;

    /** The offset before the reset, or {@link #NONE} if that is unknown. */
    final long from;

    private ResetStatus outcome;
    private long sinceNanos;

    Reset(ResetQueue queue, long from, long target) {
        this.queue = queue;
        this.from = from;
        this.target = target;
        this.outcome = new ResetStatus(ResetSign.NO_CONSUMER, null, target, NONE);
        this.sinceNanos = now();
    }

    /** Reports the response to a query. That ends nothing: only the sender's next pull or commit shows that it consumes. */
    abstract void query(Sender sender, long offset);

    /** Returns the offset to which a pull must be redirected, or {@link #NONE}. */
    abstract long pull(Sender sender, long offset, long messages);

    /** Returns whether to store a consumer's commit. */
    abstract boolean commit(Sender sender, long offset);

    /** Reports a POP request. The broker starts it at the assigned reset, or else at the table's offset, whoever had the queue before. */
    final void pop() {
        queue.offerToPop();
        if (waits() && !queue.isAssigned() && queue.stored() == target) {
            follow(null);
        }
    }

    /** Notices what the broker has done unseen. Precedes each other event. */
    void catchUp() {
        if (queue.checkTaken(target) && waits()) {
            follow(null);
        } else if (holder() != null && queue.stored() != target) {
            outcome = new ResetStatus(outcome.sign, null, target, from);
        }
    }

    void beforeRequest() {}

    /** Reports that time has passed. Returns whether the record is still needed, as one that waits always is. */
    boolean tick() {
        return waits()
                || ageNanos() < (isLost() ? LOST_NANOS : FOLLOWED_NANOS)
                || status().sign.cause == QueueCause.RESET_WAITING;
    }

    /** Reports that a client has continued from the target. In a broadcasting group, that says nothing of the other instances. */
    final void followedBy(Client client, boolean hadQueue) {
        if (client.style == Client.Style.BROADCASTING) {
            become(ResetSign.ONE_INSTANCE, client, NONE);
        } else {
            follow(hadQueue ? client : null);
        }
    }

    /** @param holder the follower, if it had the queue before the reset, and may thus be blocked in an old message */
    void follow(@Nullable Client holder) {
        become(ResetSign.CONTINUED, holder, from);
    }

    /** Reports that an application has jumped to an offset. That matters until the group has moved on, and has finished its replay. */
    final void seek(Client client, long offset) {
        if (isFollowed() && offset == target) {
            follow(null);
        } else if (isFollowed() && (queue.stored() == target || queue.stored() < from)) {
            become(ResetSign.SOUGHT, client, offset);
        }
    }

    final void become(ResetSign sign, @Nullable Client client, long offset) {
        outcome = new ResetStatus(sign, client, target, offset);
        prolong();
    }

    final void prolong() {
        sinceNanos = now();
    }

    ResetStatus status() {
        Client holder = holder();
        boolean isUnmoved = holder != null && holder.link.isOpen() && queue.stored() == target;
        // Only a consumer that had a message can be blocked in one, and only a later message would show that.
        boolean mayBeBlocked = isUnmoved && queue.hasMessageAt(Math.max(from, target));
        return mayBeBlocked ? new ResetStatus(ResetSign.UNMOVED, holder, target, from) : outcome;
    }

    private @Nullable Client holder() {
        return outcome.sign.cause == QueueCause.RESET_FOLLOWED ? outcome.client : null;
    }

    /** Whether Tidemark must keep its hold, from which the next master would rebuild this reset. */
    boolean isHeld() {
        return false;
    }

    /** Whether a stock broker would redirect the position's next pull, and ignore its commits until then. */
    boolean isForced() {
        return queue.isAssigned() && queue.isServerSide();
    }

    /** Whether a client's further work at its own offset shows that it ignores the reset. Time alone shows nothing. */
    final boolean isOverdue(Client client, boolean wasSentRequest, long toldNanos) {
        boolean isSlow = wasSentRequest && client.language != Client.Language.OTHER && client.acceptsResetRequests();
        return now() - toldNanos >= (isSlow ? REQUEST_GRACE_NANOS : GRACE_NANOS);
    }

    final boolean waits() {
        return outcome.sign == ResetSign.NO_CONSUMER;
    }

    final boolean isLost() {
        return outcome.sign.cause == QueueCause.RESET_LOST;
    }

    final boolean isFollowed() {
        return !waits() && !isLost();
    }

    final long now() {
        return queue.clock.nanos();
    }

    final long ageNanos() {
        return now() - sinceNanos;
    }
}
