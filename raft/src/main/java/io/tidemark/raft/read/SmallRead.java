package io.tidemark.raft.read;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.OffsetView;
import io.tidemark.core.offset.TableSummary;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A read of a small part of the table, such as a claim. It checks the format level only after the ReadIndex, so a node that is catching
 * up does not reject the read by mistake.
 */
public final class SmallRead<T> implements PendingRead {

    private final int formatLevel;
    private final Function<OffsetView, T> reader;
    private final ReadListener<T> listener;
    private final long deadlineNanos;
    private TableSummary summary = TableSummary.EMPTY;
    private @Nullable T result;

    /**
     * Creates a read.
     *
     * @param formatLevel the lowest {@link FormatLevel} at which the read is served
     * @param reader runs under the table's lock
     */
    public SmallRead(int formatLevel, Function<OffsetView, T> reader, ReadListener<T> listener, long deadlineNanos) {
        this.formatLevel = formatLevel;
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
        summary = view.summary();
        result = reader.apply(view);
    }

    @Override
    public void respond(OffsetTable table) {
        if (summary.formatLevel() < formatLevel) {
            listener.failed(StoreFailure.unsupported(formatLevel, summary.formatLevel()));
        } else {
            listener.completed(summary.index(), Objects.requireNonNull(result));
        }
    }

    @Override
    public void failed(StoreFailure failure) {
        listener.failed(failure);
    }
}
