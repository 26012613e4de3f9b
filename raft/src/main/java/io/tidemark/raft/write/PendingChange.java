package io.tidemark.raft.write;

import io.tidemark.core.command.BrokerCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.CommandCodec;
import io.tidemark.core.command.ReleaseOffsets;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.TableChange;

/**
 * A write other than a commit, such as a reset or a delete. It gets a log entry of its own. Every change except a
 * release or a broker's command is exclusive, which means that no other entry is in flight at the same time. All earlier entries have an
 * outcome before the change is proposed, and later writes are checked against a table that already includes the change.
 */
public final class PendingChange extends PendingWrite {

    private final Command command;
    private final int weight;

    /** @param weight the number of positions that the change counts as against the queue limit */
    public PendingChange(Command command, int weight, WriteOrigin origin, long deadlineNanos) {
        super(origin, CommandCodec.encodedBytes(command), deadlineNanos);
        this.command = command;
        this.weight = weight;
    }

    /** Wraps a change that a client of this node requested. */
    public static PendingChange of(TableChange change, ChangeListener listener, long deadlineNanos) {
        return new PendingChange(change.command(), change.weight(), WriteOrigin.ofChange(listener), deadlineNanos);
    }

    /** Returns the command. The command's timestamp is replaced when the command is proposed. */
    Command command() {
        return command;
    }

    @Override
    int positions() {
        return weight;
    }

    @Override
    int newPositionsMax() {
        return command instanceof BrokerCommand broker ? broker.rows().positions() : weight;
    }

    /**
     * Returns true for every change except a release or a broker's command. Many releases arrive together when a group's consumers start
     * after a reset. They can safely overlap with other writes: at worst, those writes see a position as held a moment
     * longer. Brokers write all the time, and the state machine decides the outcome of their commands.
     */
    @Override
    boolean isExclusive() {
        return !(command instanceof ReleaseOffsets || command instanceof BrokerCommand);
    }
}
