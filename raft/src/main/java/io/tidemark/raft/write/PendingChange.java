package io.tidemark.raft.write;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.TableChange;
import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.ClaimGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.ConditionalCommit;
import io.tidemark.table.command.ReleaseGroupClaim;
import io.tidemark.table.command.ReleaseOffsets;
import java.util.stream.Stream;

/**
 * A write other than a commit, such as a reset or a delete. It gets a log entry of its own. No other entry is
 * in flight beside an exclusive change: all earlier entries have an outcome before the change is proposed, and later
 * writes are checked against a table that already includes the change.
 */
public final class PendingChange extends PendingWrite {

    /** A larger entry costs more than its round of replication, so it gains nothing by waiting. */
    private static final int WAITING_BYTES_MAX = 16 * 1024;

    private final Command command;
    private final int weight;
    private final boolean mayWait;

    /** @param weight the number of positions that the change counts as against the queue limit */
    public PendingChange(Command command, int weight, WriteOrigin origin, long deadlineNanos) {
        this(command, weight, false, origin, deadlineNanos);
    }

    private PendingChange(Command command, int weight, boolean mayWait, WriteOrigin origin, long deadlineNanos) {
        super(origin, CommandCodec.encodedBytes(command), deadlineNanos);
        this.command = command;
        this.weight = weight;
        this.mayWait = mayWait && encodedBytes() <= WAITING_BYTES_MAX;
    }

    /** Wraps a change that a client of this node requested. */
    public static PendingChange of(TableChange change, ChangeListener listener, long deadlineNanos) {
        return new PendingChange(
                change.command(), change.weight(), change.mayWait(), WriteOrigin.ofChange(listener), deadlineNanos);
    }

    /** Returns the command. The command's timestamp is replaced when the command is proposed. */
    Command command() {
        return command;
    }

    @Override
    Stream<PositionKey> committedKeys() {
        return command instanceof ConditionalCommit commit
                ? commit.positions().stream()
                        .map(conditional -> conditional.position().key())
                : Stream.empty();
    }

    @Override
    int positions() {
        return weight;
    }

    @Override
    boolean mayWait() {
        return mayWait;
    }

    @Override
    int newPositionsMax() {
        return Math.max(weight, ChangeAdmission.newPositionsMax(command));
    }

    /**
     * Returns true for the changes that hold or remove positions, and for the rare ones that scan the table. The others
     * are frequent, and safe beside other writes. A release at worst lets those writes see a position as held a moment
     * longer. The state machine decides the outcome of conditional commits, claims and brokers' commands.
     */
    @Override
    boolean isExclusive() {
        Command change = command.unwrapped();
        return !(change instanceof ReleaseOffsets
                || change instanceof CommitOffsets
                || change instanceof BrokerCommand
                || change instanceof ConditionalCommit
                || change instanceof ClaimGroup
                || change instanceof ReleaseGroupClaim);
    }
}
