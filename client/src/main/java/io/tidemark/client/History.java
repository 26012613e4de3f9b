package io.tidemark.client;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AsOfRequestHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.HistoryPartHeader;
import io.tidemark.core.protocol.HistoryRequestHeader;
import io.tidemark.core.protocol.OperationRequestHeader;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads what offsets were in the past and who changed them, see {@link TidemarkClient#history}. Thread-safe.
 *
 * <p>The methods block and read all pages, each with the client's deadline. They see every change that was acknowledged
 * before the call. They throw {@link RefusedException} if history is turned off.
 */
public final class History {

    private record Part(HistoryPartHeader header, NodeResponse response) {

        static Part read(NodeResponse response) throws TidemarkException {
            return new Part(HistoryPartHeader.from(response.fields()), response);
        }
    }

    private final Calls calls;
    private final AdmissionControl admission;

    History(Calls calls, AdmissionControl admission) {
        this.calls = calls;
        this.admission = admission;
    }

    /** Returns the query's events, newest first. Each has only the changes of its group and of the queried topic. */
    public HistoryResult<HistoryEvent> events(HistoryQuery query) throws TidemarkException {
        return read(after -> request(query, false, after), eventsOf(query), HistoryResponse::appendEvents, query.limit);
    }

    /**
     * Passes the query's events to a visitor, newest first, until it returns false. Keeps only one page in memory, so an event with many
     * changes can come in several parts. Ignores the query's limit.
     */
    public void visitEvents(HistoryQuery query, Predicate<HistoryEvent> visitor) throws TidemarkException {
        String after = "";
        do {
            HistoryResponse<HistoryEvent> page =
                    admission.await(calls.single(1, request(query, false, after), eventsOf(query)));
            after = page.items().stream().allMatch(visitor) ? page.next() : "";
        } while (!after.isEmpty());
    }

    private static NodeResponse.Reader<HistoryResponse<HistoryEvent>> eventsOf(HistoryQuery query) {
        return response -> HistoryResponse.events(response, query.deletions ? "" : query.group);
    }

    /** Returns the recorded offsets of a group's positions, newest first. A moving position has at most one a minute. */
    public HistoryResult<OffsetSample> samples(HistoryQuery query) throws TidemarkException {
        return read(
                after -> request(query, true, after),
                response -> HistoryResponse.samples(response, query.group),
                List::addAll,
                query.limit);
    }

    /**
     * Returns, for each of a group's positions, the newest known offset at or before a time. A position is left out if it
     * did not exist or no such offset is known.
     */
    public HistoryResult<OffsetSample> asOf(String group, Instant time) throws TidemarkException {
        return asOf(named(group), "", Times.millis(time), AsOfRequestHeader.UNSET);
    }

    /** As {@link #asOf}, at a revision. */
    public HistoryResult<OffsetSample> asOfRevision(String group, long revision) throws TidemarkException {
        return asOf(named(group), "", AsOfRequestHeader.UNSET, valid(revision));
    }

    /**
     * As {@link #asOf}, for all groups, including those that have been deleted since. The account needs GET on the topic
     * for all groups, because the result is never filtered.
     *
     * @param topic the only topic, or empty for all
     */
    public HistoryResult<OffsetSample> allGroupsAsOf(Optional<String> topic, Instant time) throws TidemarkException {
        return asOf("", topic.map(RowKey::requireTopic).orElse(""), Times.millis(time), AsOfRequestHeader.UNSET);
    }

    /** As {@link #allGroupsAsOf}, at a revision. */
    public HistoryResult<OffsetSample> allGroupsAsOfRevision(Optional<String> topic, long revision)
            throws TidemarkException {
        return asOf("", topic.map(RowKey::requireTopic).orElse(""), AsOfRequestHeader.UNSET, valid(revision));
    }

    /** Keeps an empty name from selecting all groups. */
    private static String named(String group) throws InvalidRequestException {
        if (group.isEmpty()) {
            throw new InvalidRequestException("group is empty, expected a group's name");
        }
        return group;
    }

    private static long valid(long revision) throws InvalidRequestException {
        if (revision < 0) {
            throw new InvalidRequestException("revision=" + revision + ", expected 0 or more");
        }
        return revision;
    }

    private HistoryResult<OffsetSample> asOf(String group, String topic, long timeMillis, long revision)
            throws TidemarkException {
        return read(
                after -> Request.read(
                        RequestCode.READ_AS_OF,
                        new AsOfRequestHeader(group, timeMillis, revision, after, topic).toFields()),
                response -> {
                    return HistoryResponse.samples(response, group);
                },
                List::addAll,
                Integer.MAX_VALUE);
    }

    /**
     * Returns the event at a revision and all other events of its {@link Operation}, oldest first, with the changes of
     * all groups. To undo the operation, pass each position's oldest {@link OffsetChange#before} to {@link
     * Operation#restore}, but only if the result is {@linkplain HistoryResult#complete complete}.
     *
     * @return a result without items if the history has no event at that revision; it is incomplete if the history has a gap there
     */
    public HistoryResult<HistoryEvent> operation(long revision) throws TidemarkException {
        HistoryResult<HistoryEvent> found = read(
                after -> Request.read(
                        RequestCode.READ_OPERATION, new OperationRequestHeader(revision, after).toFields()),
                response -> response.is(ErrorKind.NOT_FOUND)
                        ? new HistoryResponse<>(List.of(), 0, 0, !response.hasHistoryGap(), "")
                        : HistoryResponse.events(response, ""),
                HistoryResponse::appendEvents,
                Integer.MAX_VALUE);
        List<HistoryEvent> events = found.items().stream()
                .sorted(Comparator.comparingLong(HistoryEvent::revision))
                .toList();
        return new Results.Found<>(events, found.revision(), found.knownSince(), found.complete(), false);
    }

    /**
     * Writes one node's whole history, in the format of the file {@code history.import}. Does not close the stream. After
     * an exception the output is incomplete and must be discarded.
     *
     * @return the revision at which the export began
     */
    public long export(OutputStream out) throws TidemarkException, IOException {
        Part part =
                admission.await(calls.single(1, Request.read(RequestCode.EXPORT_HISTORY, ExtFields.EMPTY), Part::read));
        long revision = part.header().revision();
        out.write(part.response().body());
        while (!part.header().next().isEmpty()) {
            // A cursor is valid only on the node that returned it.
            Request next = Request.read(
                    RequestCode.EXPORT_HISTORY,
                    ExtFields.of(FieldName.AFTER, part.header().next()));
            part = admission.await(calls.singleAt(part.response().from(), next, Part::read));
            out.write(part.response().body());
        }
        return revision;
    }

    private static Request request(HistoryQuery query, boolean samples, String after) {
        HistoryRequestHeader header = new HistoryRequestHeader(
                query.group,
                query.topic,
                samples,
                query.sinceMillis,
                query.untilMillis,
                after,
                // Most queries end with their first page. The others need fewer round trips.
                after.isEmpty() ? HistoryRequestHeader.MAX_DEFAULT : HistoryRequestHeader.MAX_LIMIT,
                0,
                query.broker,
                query.search,
                query.kind,
                query.deletions);
        return Request.read(RequestCode.READ_HISTORY, header.toFields());
    }

    /** Reads past the limit, because only a further item shows that the last one is whole and that more exist. */
    private <T> HistoryResult<T> read(
            Function<String, Request> requestAfter,
            NodeResponse.Reader<HistoryResponse<T>> reader,
            BiConsumer<List<T>, List<T>> append,
            int limit)
            throws TidemarkException {
        HistoryResponse<T> page = admission.await(calls.single(1, requestAfter.apply(""), reader));
        long revision = page.revision();
        long knownSinceMillis = page.knownSinceMillis();
        boolean complete = page.complete();
        List<T> items = new ArrayList<>();
        append.accept(items, page.items());
        while (!page.next().isEmpty() && items.size() <= limit) {
            page = admission.await(calls.single(1, requestAfter.apply(page.next()), reader));
            // After a failover, another node with less history may serve the remaining pages.
            knownSinceMillis = Math.max(knownSinceMillis, page.knownSinceMillis());
            complete &= page.complete();
            append.accept(items, page.items());
        }
        return new Results.Found<>(
                items.stream().limit(limit).toList(),
                revision,
                Times.known(knownSinceMillis),
                complete,
                items.size() > limit);
    }
}
