package io.tidemark.raft.read;

import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A read of a small part of the table, such as a claim. */
public final class SmallRead<T> implements PendingRead {

    private final Function<OffsetView, T> reader;
    private final ReadListener<T> listener;
    private final long deadlineNanos;
    private long revision;
    private @Nullable T result;

    /**
     * Creates a read.
     *
     * @param reader runs under the table's lock
     */
    public SmallRead(Function<OffsetView, T> reader, ReadListener<T> listener, long deadlineNanos) {
        this.reader = reader;
        this.listener = listener;
        this.deadlineNanos = deadlineNanos;
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public int positions() {
        return 1;
    }

    @Override
    public void read(OffsetView view) {
        revision = view.summary().index();
        result = reader.apply(view);
    }

    @Override
    public void respond(OffsetTable table) {

        listener.completed(revision, Objects.requireNonNull(result));
    }

    @Override
    public void failed(StoreFailure failure) {
        listener.failed(failure);
    }
}
