package io.tidemark.server.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.BrokerNote;
import io.tidemark.advice.SkipNote;
import io.tidemark.core.protocol.BookmarkListBody;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.SamplesBody;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Events, a group's samples and past offsets, and the bookmarks. Each is served as the client port's request. */
final class HistoryResources {

    private final RemotingResponses responses;
    private final String defaultBroker;

    HistoryResources(RemotingResponses responses, String defaultBroker) {
        this.defaultBroker = defaultBroker;
        this.responses = responses;
    }

    /** @param next the value of {@code after} for the next page, or null on the last page */
    private record Events(
            long timeMillis,
            long revision,
            long knownSinceMillis,
            boolean complete,
            List<Shown> events,
            @Nullable String next) {}

    /**
     * An event with its wording.
     *
     * @param title "" if the event is part of another one's row
     * @param row null unless the event is a broker's
     * @param summary null unless the event lists skipped messages
     */
    record Shown(
            @JsonUnwrapped EventsBody.Event event,
            String title,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            BrokerEvent row,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String summary) {}

    static List<Shown> shown(List<EventsBody.Event> events, String defaultBroker) {
        Map<Long, BrokerEvent.Source> ofBrokers = new LinkedHashMap<>();
        events.stream()
                .filter(event -> event.kind().equals("CLAIM") && event.group().isEmpty())
                .forEach(event -> BrokerEvent.brokerOf(event.subject(), defaultBroker)
                        .ifPresent(broker -> ofBrokers.put(
                                event.revision(),
                                new BrokerEvent.Source(event.revision(), event.timeMillis(), broker, event.reason()))));
        Map<Long, BrokerEvent> rows = BrokerEvent.join(List.copyOf(ofBrokers.values())).stream()
                .collect(Collectors.toMap(BrokerEvent::revision, row -> row));
        return events.stream()
                .map(event -> {
                    BrokerEvent row = rows.get(event.revision());
                    return new Shown(
                            event,
                            row != null
                                    ? row.headline()
                                    : ofBrokers.containsKey(event.revision())
                                            ? ""
                                            : BrokerNote.title(event.kind(), event.reason()),
                            row,
                            BrokerEvent.brokerOf(event.subject(), defaultBroker)
                                    .flatMap(broker -> SkipNote.parse(event.group(), event.reason())
                                            .map(note -> note.inWords(broker)))
                                    .orElse(null));
                })
                .toList();
    }

    private record Samples(
            long timeMillis,
            long revision,
            long knownSinceMillis,
            boolean complete,
            List<SamplesBody.Sample> samples,
            @Nullable String next) {}

    private record Bookmarks(long timeMillis, long revision, List<BookmarkListBody.Bookmark> bookmarks) {}

    void events(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(
                FieldName.TOPIC,
                FieldName.SINCE_MILLIS,
                FieldName.UNTIL_MILLIS,
                FieldName.AFTER,
                FieldName.MAX,
                FieldName.KIND,
                FieldName.STATUS);
        askForEvents(request, request.groupFields().build(), reply);
    }

    void eventsOfAllGroups(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(
                FieldName.TOPIC,
                FieldName.SINCE_MILLIS,
                FieldName.UNTIL_MILLIS,
                FieldName.AFTER,
                FieldName.MAX,
                FieldName.KIND,
                FieldName.STATUS,
                FieldName.SEARCH);
        askForEvents(request, request.extFields().build(), reply);
    }

    void eventsOfBroker(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(FieldName.SINCE_MILLIS, FieldName.UNTIL_MILLIS, FieldName.AFTER, FieldName.MAX);
        askForEvents(
                request,
                request.extFields().add(FieldName.BROKER_NAME, request.name()).build(),
                reply);
    }

    private void askForEvents(HttpRequest request, ExtFields fields, HttpReply reply) throws IOException {
        responses.ask(request.requester(), RequestCode.READ_HISTORY, fields, reply, response -> {
            EventsBody body = EventsBody.decode(response.body());
            return new Events(
                    System.currentTimeMillis(),
                    revision(response),
                    body.knownSinceMillis(),
                    body.complete(),
                    shown(body.events(), defaultBroker),
                    RemotingResponses.next(body.next()));
        });
    }

    void samples(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(
                FieldName.TOPIC,
                FieldName.SINCE_MILLIS,
                FieldName.UNTIL_MILLIS,
                FieldName.STEP_MILLIS,
                FieldName.AFTER,
                FieldName.MAX);
        ExtFields fields = request.groupFields().add(FieldName.SAMPLES, "true").build();
        responses.ask(request.requester(), RequestCode.READ_HISTORY, fields, reply, HistoryResources::samplesOf);
    }

    void asOf(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(FieldName.TIME_MILLIS, FieldName.REVISION, FieldName.TOPIC, FieldName.AFTER);
        responses.ask(
                request.requester(),
                RequestCode.READ_AS_OF,
                request.groupFields().build(),
                reply,
                HistoryResources::samplesOf);
    }

    void bookmarks(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(FieldName.CONSUMER_GROUP);
        responses.ask(
                request.requester(),
                RequestCode.LIST_BOOKMARKS,
                request.extFields().build(),
                reply,
                response -> new Bookmarks(
                        System.currentTimeMillis(),
                        revision(response),
                        BookmarkListBody.decode(response.body()).bookmarks()));
    }

    private static Samples samplesOf(RemotingCommand response) {
        SamplesBody body = SamplesBody.decode(response.body());
        return new Samples(
                System.currentTimeMillis(),
                revision(response),
                body.knownSinceMillis(),
                body.complete(),
                body.samples(),
                RemotingResponses.next(body.next()));
    }

    private static long revision(RemotingCommand response) {
        return response.extFields().requireLong(FieldName.REVISION);
    }
}
