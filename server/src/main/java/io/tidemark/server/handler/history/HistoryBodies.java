package io.tidemark.server.handler.history;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.SamplesBody;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistorySample;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.RecordedEvent;
import io.tidemark.table.Author;
import java.util.List;

/** Converts pages of history to response bodies. */
final class HistoryBodies {

    /** Upper bound on the JSON of one sample or change, in bytes. */
    static final int POSITION_BYTES_MAX = RowKey.LENGTH_MAX + 200;

    /**
     * Upper bound on the JSON of an event with one position, in bytes. A code point of the reason can take two escapes
     * of six bytes.
     */
    static final int EVENT_BYTES_MAX =
            POSITION_BYTES_MAX + RowKey.LENGTH_MAX + 12 * AuthorHeader.REASON_LENGTH_MAX + 2_048;

    private HistoryBodies() {}

    static EventsBody events(HistoryPage<RecordedEvent> page) {
        return new EventsBody(
                page.items().stream().map(HistoryBodies::event).toList(),
                page.knownSinceMillis(),
                page.complete() && page.items().stream().noneMatch(RecordedEvent::truncated),
                page.next());
    }

    static SamplesBody samples(HistoryPage<HistorySample> page) {
        List<SamplesBody.Sample> samples = page.items().stream()
                .flatMap(sample -> sample.offsets().stream()
                        .map(known -> sample(known, sample.revision(), sample.timeMillis(), false)))
                .toList();
        return new SamplesBody(samples, page.knownSinceMillis(), page.complete(), page.next());
    }

    static SamplesBody pastOffsets(HistoryPage<KnownOffset> page, boolean withGroups) {
        List<SamplesBody.Sample> samples = page.items().stream()
                .map(known -> sample(known, known.revision(), known.timeMillis(), withGroups))
                .toList();
        return new SamplesBody(samples, page.knownSinceMillis(), page.complete(), page.next());
    }

    private static EventsBody.Event event(RecordedEvent event) {
        Author author = event.author();
        return new EventsBody.Event(
                event.revision(),
                event.timeMillis(),
                author.kind().name(),
                author.account(),
                author.address(),
                author.reason(),
                author.operation(),
                author.undoes(),
                event.positions(),
                event.changes().stream().map(HistoryBodies::change).toList(),
                event.subject(),
                event.group());
    }

    private static EventsBody.Change change(RecordedEvent.Change change) {
        String row = change.key().row();
        return new EventsBody.Change(
                RowKey.broker(row),
                RowKey.topic(row),
                RowKey.group(row),
                change.key().queueId(),
                change.before(),
                change.after());
    }

    private static SamplesBody.Sample sample(KnownOffset known, long revision, long timeMillis, boolean withGroup) {
        String row = known.key().row();
        return new SamplesBody.Sample(
                RowKey.broker(row),
                RowKey.topic(row),
                known.key().queueId(),
                known.offset(),
                revision,
                timeMillis,
                withGroup ? RowKey.group(row) : "");
    }
}
