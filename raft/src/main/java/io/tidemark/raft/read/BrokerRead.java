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
 * A small read on behalf of a broker. It checks the format level only after the ReadIndex, so a node that is catching
 * up does not reject the read by mistake.
 */
public final class BrokerRead<T> implements PendingRead {

    private final Function<OffsetView, T> reader;
    private final ReadListener<T> listener;
    private final long deadlineNanos;
    private TableSummary summary = TableSummary.EMPTY;
    private @Nullable T result;

    /** @param reader runs under the table's lock */
    public BrokerRead(Function<OffsetView, T> reader, ReadListener<T> listener, long deadlineNanos) {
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
    public void answer(OffsetTable table) {
        if (summary.formatLevel() < FormatLevel.CLAIMS) {
            listener.failed(StoreFailure.claimsUnsupported(summary.formatLevel()));
        } else {
            listener.answered(summary.index(), Objects.requireNonNull(result));
        }
    }

    @Override
    public void failed(StoreFailure failure) {
        listener.failed(failure);
    }
}
