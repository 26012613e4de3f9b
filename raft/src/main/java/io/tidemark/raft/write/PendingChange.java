package io.tidemark.raft.write;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.CommandCodec;
import io.tidemark.core.command.ReleaseOffsets;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.TableChange;

/**
 * A write other than a commit, such as a reset or a delete. It gets a log entry of its own. An exclusive change is in flight
 * alone: all earlier entries are settled first, and later writes are checked against a table that includes it.
 */
public final class PendingChange extends PendingWrite {

    private final Command command;
    private final int weight;

    /** @param weight the change's weight in the queue, in positions */
    public PendingChange(Command command, int weight, WriteOrigin origin, long deadlineNanos) {
        super(origin, CommandCodec.encodedBytes(command), deadlineNanos);
        this.command = command;
        this.weight = weight;
    }

    /** Wraps a change that a client of this node requested. */
    public static PendingChange of(TableChange change, ChangeListener listener, long deadlineNanos) {
        return new PendingChange(change.command(), change.weight(), WriteOrigin.ofChange(listener), deadlineNanos);
    }

    /** Returns the command. The proposer replaces its timestamp. */
    Command command() {
        return command;
    }

    @Override
    int positions() {
        return weight;
    }

    /**
     * A release is not exclusive. Many releases arrive when a group's consumers start after a reset, and it does no harm if
     * other writes see a position as held a moment longer.
     */
    @Override
    boolean isExclusive() {
        return !(command instanceof ReleaseOffsets);
    }
}
