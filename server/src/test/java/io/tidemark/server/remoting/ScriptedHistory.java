package io.tidemark.server.remoting;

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
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A history that returns the items it was given, and records the arguments of each read. */
public final class ScriptedHistory implements OffsetHistory {

    public static final long REVISION = 99;
    public static final long KNOWN_SINCE_MILLIS = 500;

    public final List<RecordedEvent> events = new CopyOnWriteArrayList<>();
    public final List<HistorySample> samples = new CopyOnWriteArrayList<>();
    public final List<KnownOffset> offsets = new CopyOnWriteArrayList<>();

    /** The arguments of each read, without its listener. */
    public final List<List<Object>> reads = new CopyOnWriteArrayList<>();

    /** The cursor that every page returns. */
    public volatile String next = "";

    @Override
    public void events(HistoryRange range, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener) {
        respond(listener, events, range, cursor, max);
    }

    @Override
    public void samples(
            HistoryRange range,
            long stepMillis,
            String cursor,
            int max,
            ReadListener<HistoryPage<HistorySample>> listener) {
        respond(listener, samples, range, stepMillis, cursor, max);
    }

    @Override
    public void asOf(
            String group,
            String topic,
            AsOf point,
            String cursor,
            int max,
            ReadListener<HistoryPage<KnownOffset>> listener) {
        respond(listener, offsets, group, topic, point, cursor);
    }

    @Override
    public void operation(long revision, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener) {
        respond(
                listener,
                events.stream().filter(event -> event.revision() == revision).toList(),
                revision,
                cursor);
    }

    @Override
    public void export(String cursor, ReadListener<ExportPart> listener) {
        listener.completed(REVISION, new ExportPart(("after " + cursor).getBytes(StandardCharsets.UTF_8), next));
    }

    @Override
    public HistoryStatus status() {
        return new HistoryStatus(HistoryStatus.State.RECORDING, 0, KNOWN_SINCE_MILLIS, 0);
    }

    private <T> void respond(ReadListener<HistoryPage<T>> listener, List<T> items, Object... arguments) {
        reads.add(List.of(arguments));
        listener.completed(REVISION, new HistoryPage<>(REVISION, KNOWN_SINCE_MILLIS, true, List.copyOf(items), next));
    }
}
