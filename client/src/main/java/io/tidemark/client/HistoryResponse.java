package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.SamplesBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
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
        List<OffsetChange> changes = event.changes().stream()
                .<OffsetChange>map(change -> new Results.Change(
                        PositionKey.of(change.broker(), change.topic(), change.group(), change.queueId()),
                        change.before(),
                        change.after(),
                        event.revision(),
                        event.timeMillis()))
                .collect(Collectors.toCollection(ArrayList::new)); // appendEvents adds the following pages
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
}
