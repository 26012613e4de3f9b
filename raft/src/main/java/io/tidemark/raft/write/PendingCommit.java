package io.tidemark.raft.write;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.OffsetView;
import io.tidemark.table.command.CommitOffsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A client's commit, or a follower's batch of commits. It can share a log entry with other commits, but is never split
 * across entries.
 */
public final class PendingCommit extends PendingWrite {

    private final List<Position> positions;

    public PendingCommit(List<Position> positions, int encodedBytes, WriteOrigin origin, long deadlineNanos) {
        super(origin, encodedBytes, deadlineNanos);
        this.positions = positions;
    }

    /** Wraps a batch that a follower has forwarded. */
    public static PendingCommit of(CommitOffsets batch, int encodedBytes, WriteOrigin origin, long deadlineNanos) {
        List<Position> positions = new ArrayList<>(batch.positions());
        batch.forEach((row, queueId, offset) -> positions.add(new Position(new PositionKey(row, queueId), offset)));
        return new PendingCommit(positions, encodedBytes, origin, deadlineNanos);
    }

    @Override
    int positions() {
        return positions.size();
    }

    @Override
    boolean isExclusive() {
        return false;
    }

    void addTo(CommitOffsets.Builder entry) {
        for (Position position : positions) {
            entry.put(position.key().row(), position.key().queueId(), position.offset());
        }
    }

    /**
     * Adds the positions that are not in the table to {@code newKeys}.
     *
     * @return false, with nothing added, if this commit would grow {@code newKeys} beyond {@code capacity}
     */
    boolean joinNewKeys(OffsetView table, Set<PositionKey> newKeys, long capacity) {
        Set<PositionKey> own = new HashSet<>();
        for (Position position : positions) {
            if (table.offset(position.key()) == OffsetView.NONE && !newKeys.contains(position.key())) {
                own.add(position.key());
            }
        }
        if (!own.isEmpty() && newKeys.size() + own.size() > capacity) {
            return false;
        }
        newKeys.addAll(own);
        return true;
    }

    @Override
    Stream<PositionKey> committedKeys() {
        return positions.stream().map(Position::key);
    }

    /** Whether any position of this commit is held after a reset. */
    boolean isHeld(OffsetView table) {
        return positions.stream().anyMatch(position -> table.held(position.key()));
    }

    /**
     * Rejects the commit when the reason applies to only some of its positions. If the commit is a forwarded batch with
     * several positions, the follower then resends the batch's commits in smaller batches.
     */
    void rejectForSome(StoreFailure failure) {
        if (positions.size() == 1 || origin().isClient()) {
            reject(failure);
        } else {
            origin().failedForSome(failure);
        }
    }
}
