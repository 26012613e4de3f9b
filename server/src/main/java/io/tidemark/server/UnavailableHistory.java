package io.tidemark.server;

import io.tidemark.history.AsOf;
import io.tidemark.history.ExportPart;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.HistorySample;
import io.tidemark.history.HistoryStatus;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import java.util.function.Supplier;

/** Stands in for the history while the node starts, and rejects every read. */
record UnavailableHistory(Supplier<StoreFailure> why) implements OffsetHistory {

    @Override
    public void events(HistoryRange range, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener) {
        listener.failed(why.get());
    }

    @Override
    public void samples(
            HistoryRange range,
            long stepMillis,
            String cursor,
            int max,
            ReadListener<HistoryPage<HistorySample>> listener) {
        listener.failed(why.get());
    }

    @Override
    public void asOf(
            String group,
            String topic,
            AsOf point,
            String cursor,
            int max,
            ReadListener<HistoryPage<KnownOffset>> listener) {
        listener.failed(why.get());
    }

    @Override
    public void operation(long revision, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener) {
        listener.failed(why.get());
    }

    @Override
    public void export(String cursor, ReadListener<ExportPart> listener) {
        listener.failed(why.get());
    }

    @Override
    public HistoryStatus status() {
        return new HistoryStatus(HistoryStatus.State.UNAVAILABLE, 0, 0, 0);
    }
}
