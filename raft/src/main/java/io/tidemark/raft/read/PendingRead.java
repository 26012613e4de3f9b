package io.tidemark.raft.read;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import java.util.List;

/**
 * A read that waits for a ReadIndex. It completes in two steps: {@code read} runs under the table's lock, and
 * {@code respond} then delivers the result without the lock.
 */
public sealed interface PendingRead permits PendingRead.OfPositions, PendingRead.OfTable, TakeOverRead, SmallRead {

    /** Returns the {@link System#nanoTime} at which the read times out. */
    long deadlineNanos();

    /** Returns the number of positions requested. */
    int positions();

    void read(OffsetView view);

    void respond(OffsetTable table);

    void failed(StoreFailure failure);

    /** A read of some positions. */
    final class OfPositions implements PendingRead {

        private final List<PositionKey> keys;
        private final QueryListener listener;
        private final long deadlineNanos;
        private final long[] offsets;

        /** Empty unless the query asks for times. */
        private final long[] movedSeconds;

        private int resets;
        private long revision;

        public OfPositions(OffsetQuery query, QueryListener listener, long deadlineNanos) {
            this.keys = query.keys();
            this.listener = listener;
            this.deadlineNanos = deadlineNanos;
            this.offsets = new long[keys.size()];
            this.movedSeconds = new long[query.times() ? keys.size() : 0];
        }

        @Override
        public long deadlineNanos() {
            return deadlineNanos;
        }

        @Override
        public int positions() {
            return offsets.length;
        }

        @Override
        public void read(OffsetView view) {
            revision = view.summary().index();
            for (int i = 0; i < offsets.length; i++) {
                offsets[i] = view.offset(keys.get(i));
            }
            resets = 0;
            for (int i = 0; i < movedSeconds.length; i++) {
                resets += view.resetRevision(keys.get(i)) > 0 ? 1 : 0;
                movedSeconds[i] = view.movedSeconds(keys.get(i));
            }
        }

        @Override
        public void respond(OffsetTable table) {
            if (movedSeconds.length == 0) {
                listener.completed(revision, offsets);
            } else {
                listener.completed(revision, offsets, movedSeconds, resets);
            }
        }

        @Override
        public void failed(StoreFailure failure) {
            listener.failed(failure);
        }
    }

    /**
     * A read of the whole table. It counts as one position, because freezing the table is as cheap as reading one
     * position.
     */
    record OfTable(TableListener listener, long deadlineNanos) implements PendingRead {

        @Override
        public int positions() {
            return 1;
        }

        @Override
        public void read(OffsetView view) {
            // Nothing to read yet: respond() freezes the table. Freezing later is safe, because the table can only
            // become newer.
        }

        @Override
        public void respond(OffsetTable table) {
            listener.completed(table.freeze());
        }

        @Override
        public void failed(StoreFailure failure) {
            listener.failed(failure);
        }
    }
}
