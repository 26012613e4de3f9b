package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.wire.AdminCommand;
import io.tidemark.broker.wire.ResetSign;
import org.jspecify.annotations.Nullable;

/** An admin tool's reset on an observer, which changes no request and no offset, and only reports what becomes of the reset. */
final class ObservedReset extends Reset {
    /** The command that a consumer's commit of the target will carry out, until then. */
    private @Nullable AdminCommand command;

    /** The last consumer that has pulled or committed another offset. */
    private @Nullable Client holder;

    private long asked = NONE;
    private long committed = NONE;

    /** When the consumers were told. Null once one has started from another offset, or has chosen one. */
    private @Nullable Long toldNanos = now();

    /** @param wasRequested whether the broker has sent request 220 to a consumer that acts on it */
    ObservedReset(ResetQueue queue, long from, long target, AdminCommand command, boolean wasRequested) {
        super(queue, from, target);
        if (queue.isServerSide()) {
            queue.assigned();
        }
        // The commits of pull consumers, which ignore request 220, stay ordinary even if they reach the target.
        this.command = queue.isServerSide() || wasRequested ? command : null;
    }

    @Override
    void query(Sender sender, long offset) {
        asked = offset;
    }

    @Override
    long pull(Sender sender, long offset, long messages) {
        if (isFollowed() && sender.isSeek()) {
            seek(sender.client, offset);
        } else if (offset != target) {
            holder = sender.client;
            toldNanos = isForced() ? (Long) now() : offset == asked || sender.chooses() ? null : toldNanos;
        } else if (!isFollowed() && !isForced() && (queue.isGone() || offset == asked || offset != queue.served())) {
            followedBy(sender.client, holder != null && holder.mayBe(sender.client));
        }
        return NONE;
    }

    @Override
    boolean commit(Sender sender, long offset) {
        holder = offset == target ? holder : sender.client;
        boolean hasMoved = committed != NONE && offset != committed;
        boolean goesOn = toldNanos == null || (hasMoved && isOverdue(sender.client, !queue.isServerSide(), toldNanos));
        if (waits() && offset != target && !isForced() && (goesOn || sender.isOutsider())) {
            become(sender.chooses() ? ResetSign.OWN_OFFSET : ResetSign.IGNORED, sender.client, offset);
        }
        committed = offset;
        return true;
    }

    /** Returns the command that a consumer's commit carries out, or null. Only a commit moves the table to the target, or back. */
    @Nullable
    AdminCommand carriedOutBy(long before, long after) {
        // A lite pull consumer goes from its old offset to one beyond the target.
        boolean returns = queue.isServerSide() && !isLost() && after >= target && after < before && before >= from;
        AdminCommand made = after == target || returns ? command : null;
        command = made == null ? command : null;
        return !queue.isServerSide() || after < before ? made : null;
    }

    /** A pull that a skip redirects still stores its old offset. That is no rewind, so Tidemark gets the skip's target for a while. */
    long toCopy(long stored) {
        boolean mayBeOld = command != null && queue.isServerSide() && ageNanos() < GRACE_NANOS && stored >= from;
        return mayBeOld ? Math.max(stored, target) : stored;
    }

    @Override
    ResetStatus status() {
        ResetSign sign = isForced() ? ResetSign.NOT_PULLING : ResetSign.NOT_CONTINUED;
        boolean isAwaited = waits() && holder != null && holder.link.isOpen();
        return isAwaited ? new ResetStatus(sign, holder, target, committed) : super.status();
    }
}
