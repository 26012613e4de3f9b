package io.tidemark.server.http;

import io.tidemark.core.protocol.BookmarkListBody;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.SamplesBody;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Events, a group's samples and past offsets, and the bookmarks. Each is served as the client port's request. */
final class HistoryResources {

    private final RemotingResponses responses;

    HistoryResources(RemotingResponses responses) {
        this.responses = responses;
    }

    /** @param next the value of {@code after} for the next page, or null on the last page */
    private record Events(
            long timeMillis,
            long revision,
            long knownSinceMillis,
            boolean complete,
            List<EventsBody.Event> events,
            @Nullable String next) {}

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
                    body.events(),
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
