package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.SamplesBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One decoded response to a history read.
 *
 * @param next the cursor of the next page, or "" on the last page
 */
record HistoryResponse<T>(List<T> items, long revision, long knownSinceMillis, boolean complete, String next) {

    /** @param group the group that was asked for, or "" */
    static HistoryResponse<HistoryEvent> events(NodeResponse response, String group) throws TidemarkException {
        EventsBody body = EventsBody.decode(response.body());
        List<HistoryEvent> events =
                body.events().stream().map(event -> event(event, group)).toList();
        return new HistoryResponse<>(
                events, response.revision(), body.knownSinceMillis(), body.complete(), body.next());
    }

    /** @param group the group that was asked for, or "" */
    static HistoryResponse<OffsetSample> samples(NodeResponse response, String group) throws TidemarkException {
        SamplesBody body = SamplesBody.decode(response.body());
        List<OffsetSample> samples = body.samples().stream()
                .<OffsetSample>map(sample -> new Results.Sample(
                        PositionKey.of(
                                sample.broker(),
                                sample.topic(),
                                group.isEmpty() ? sample.group() : group,
                                sample.queueId()),
                        Results.offset(sample.offset()),
                        Times.known(sample.timeMillis())))
                .toList();
        return new HistoryResponse<>(
                samples, response.revision(), body.knownSinceMillis(), body.complete(), body.next());
    }

    /** Appends events, and joins the parts of an event that continues from the previous page. */
    static void appendEvents(List<HistoryEvent> all, List<HistoryEvent> page) {
        for (HistoryEvent event : page) {
            int last = all.size() - 1;
            if (last >= 0
                    && all.get(last).revision() == event.revision()
                    && all.get(last).group().equals(event.group())) {
                all.get(last).changes().addAll(event.changes());
            } else {
                all.add(event);
            }
        }
    }

    private static HistoryEvent event(EventsBody.Event event, String group) {
        List<OffsetChange> changes = new ArrayList<>(); // appendEvents adds the following pages
        EventsBody.Change previous = null;
        String row = "";
        for (EventsBody.Change change : event.changes()) {
            if (previous == null || !isOfSameRow(change, previous)) {
                row = RowKey.of(change.broker(), change.topic(), change.group());
            }
            previous = change;
            changes.add(new Results.Change(
                    new PositionKey(row, change.queueId()),
                    change.before(),
                    change.after(),
                    event.revision(),
                    event.timeMillis()));
        }
        HistoryEvent.Kind kind = Stream.of(HistoryEvent.Kind.values())
                .filter(known -> known.name().equals(event.kind()))
                .findFirst()
                .orElse(HistoryEvent.Kind.OTHER);
        return new Results.Event(
                event.revision(),
                Instant.ofEpochMilli(event.timeMillis()),
                kind,
                event.account(),
                event.address(),
                event.reason(),
                event.operation(),
                event.undoes(),
                event.subject(),
                changes,
                event.positions(),
                group.isEmpty() ? event.group() : group);
    }

    private static boolean isOfSameRow(EventsBody.Change one, EventsBody.Change other) {
        return one.group().equals(other.group())
                && one.topic().equals(other.topic())
                && one.broker().equals(other.broker());
    }
}
