package io.tidemark.raft.read;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A read by a consumer that will continue from the offsets it gets. If some of the positions are held after a reset,
 * the read releases those positions and then reads again. The second read waits until this node has applied the
 * release, so the consumer's next commit is not rejected as held. After the release, any failure is reported as
 * "outcome unknown".
 */
public final class TakeOverRead implements PendingRead {

    /**
     * Extra time for the second read, which follows the release. The first read might have used up all the time until
     * the deadline while waiting for a leader.
     */
    private static final long READ_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final List<PositionKey> keys;
    private final QueryListener listener;
    private final long deadlineNanos;
    private final Store store;
    private final PendingRead.OfPositions read;
    private final List<PositionKey> held = new ArrayList<>();

    /** Whether the release was applied. Written on a store thread before the read is queued again. */
    private boolean releaseApplied;

    /** The store operations that this read needs. */
    public interface Store {

        /** Releases held positions. If the release does not succeed by the deadline, the listener gets a failure. */
        void release(TableChange release, ChangeListener listener, long deadlineNanos);

        /** Queues a read for another ReadIndex, ignoring the queue limit. */
        void readAgain(PendingRead read);
    }

    public TakeOverRead(OffsetQuery query, QueryListener listener, long deadlineNanos, Store store) {
        this.keys = query.keys();
        this.listener = listener;
        this.deadlineNanos = deadlineNanos;
        this.store = store;
        this.read = new PendingRead.OfPositions(query, listener, deadlineNanos);
    }

    @Override
    public long deadlineNanos() {
        return releaseApplied ? deadlineNanos + READ_AGAIN_NANOS : deadlineNanos;
    }

    @Override
    public int positions() {
        return keys.size();
    }

    @Override
    public void read(OffsetView view) {
        read.read(view);
        held.clear();
        for (PositionKey key : keys) {
            if (view.held(key)) {
                held.add(key);
            }
        }
    }

    @Override
    public void respond(OffsetTable table) {
        if (held.isEmpty()) {
            read.respond(table);
            return;
        }
        ChangeListener released = new ChangeListener() {
            @Override
            public void changed(long entry, int positions) {
                releaseApplied = true;
                store.readAgain(TakeOverRead.this);
            }

            @Override
            public void failed(StoreFailure failure) {
                TakeOverRead.this.failed(failure);
            }
        };
        store.release(TableChange.release(held), released, deadlineNanos);
    }

    @Override
    public void failed(StoreFailure failure) {
        listener.failed(
                releaseApplied
                        ? new StoreFailure(
                                FailureKind.OUTCOME_UNKNOWN,
                                "the held positions were released, but reading them afterwards failed;"
                                        + " retry: "
                                        + failure.remark())
                        : failure);
    }
}
