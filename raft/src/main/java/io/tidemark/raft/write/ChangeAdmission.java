package io.tidemark.raft.write;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.ClaimGroup;
import io.tidemark.table.command.CloneGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.ConditionalCommit;
import io.tidemark.table.command.CreateBookmark;
import io.tidemark.table.command.ResetOffsets;
import io.tidemark.table.command.RestoreOffsets;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The leader's checks of a change before it is proposed. Counts are exact because no other entry is in flight: the change
 * is exclusive, or the table is nearly full.
 */
final class ChangeAdmission {

    private final OffsetTable table;
    private final TableCapacity capacity;

    ChangeAdmission(OffsetTable table, TableCapacity capacity) {
        this.table = table;
        this.capacity = capacity;
    }

    /** Returns an upper bound on the positions that a command adds while other entries may be in flight. */
    static int newPositionsMax(Command command) {
        Command change = command.unwrapped();
        if (change instanceof BrokerCommand broker) {
            return broker.rows().positions();
        } else if (change instanceof ConditionalCommit commit) {
            return commit.positions().size();
        }
        return change instanceof CommitOffsets commits ? commits.positions() : 0;
    }

    /** Returns why a change without its author must not be proposed, or null if it may be. */
    @Nullable
    StoreFailure rejection(Command change) {
        if (change instanceof BrokerCommand broker) {
            BrokerRows rows = broker.rows();
            return ifBeyond(
                    capacity.forCommits(),
                    rows.positions(),
                    view -> view.newPositions(rows).cardinality());
        } else if (change instanceof ConditionalCommit commit) {
            return ifBeyond(capacity.forCommits(), commit.positions().size(), commit::newPositions);
        } else if (change instanceof CommitOffsets set) {
            return table.held() > 0 && table.read(view -> count(set, view::held)) > 0
                    ? CommitBatchBuilder.HELD
                    : ifBeyond(capacity.forCommits(), set.positions(), view -> newPositions(set, view));
        } else if (change instanceof ResetOffsets reset) {
            CommitOffsets positions = reset.positions();
            return ifBeyond(capacity.forChanges(), positions.positions(), view -> newPositions(positions, view));
        } else if (change instanceof RestoreOffsets restore) {
            return ifBeyond(capacity.forChanges(), restore.positions(), restore::newPositions);
        } else if (change instanceof CloneGroup clone) {
            StoreFailure full =
                    ifBeyond(capacity.forChanges(), table.positions(), view -> view.positionsIn(clone.source()));
            return full != null ? full : ifOutOfMemory(view -> view.heapBytesOf(clone.source()));
        } else if (change instanceof ClaimGroup claim) {
            return claim.previousToken() == 0 && capacity.isOutOfMemory() ? capacity.outOfMemory() : null;
        }
        return change instanceof CreateBookmark bookmark ? ifOutOfMemory(bookmark::heapBytes) : null;
    }

    /** Counts the new positions only if {@code addedMax} of them would not fit. */
    private @Nullable StoreFailure ifBeyond(long free, long addedMax, ToLongFunction<OffsetView> added) {
        long limit = Math.max(0, free);
        return addedMax > limit && table.read(added::applyAsLong) > limit ? capacity.exhausted() : null;
    }

    /** Measures a copy of some rows only if a copy of the whole table would not fit. */
    private @Nullable StoreFailure ifOutOfMemory(ToLongFunction<OffsetView> copiedBytes) {
        return capacity.hasMemoryFor(table.heapBytes()) || capacity.hasMemoryFor(table.read(copiedBytes::applyAsLong))
                ? null
                : capacity.outOfMemory();
    }

    private static long newPositions(CommitOffsets positions, OffsetView view) {
        return count(positions, key -> view.offset(key) == OffsetView.NONE);
    }

    private static long count(CommitOffsets positions, Predicate<PositionKey> counted) {
        long[] count = {0};
        positions.forEach((row, queueId, offset) -> count[0] += counted.test(new PositionKey(row, queueId)) ? 1 : 0);
        return count[0];
    }
}
