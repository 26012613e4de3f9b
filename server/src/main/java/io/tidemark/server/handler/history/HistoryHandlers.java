package io.tidemark.server.handler.history;

import io.tidemark.core.access.Permission;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.AsOfRequestHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.HistoryPartHeader;
import io.tidemark.core.protocol.HistoryRequestHeader;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.OperationRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.history.AsOf;
import io.tidemark.history.EventFilter;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.ReadListener;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Caller;
import io.tidemark.server.access.Need;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.ResponsePermits;
import io.tidemark.table.ChangeKind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code READ_HISTORY}, {@code READ_AS_OF}, {@code READ_OPERATION} and {@code EXPORT_HISTORY}. Responses are
 * encoded on the history's thread.
 */
public final class HistoryHandlers {

    private static final int RESPONSES_MAX = 16;

    /** The size that a page cannot exceed, even with the longest names and reasons. */
    private static final int PAGE_BYTES_MAX = 8 << 20;

    private final NodeStore store;
    private final BrokerNames brokers;
    private final AccessControl access;
    private final int eventPositionsMax;
    private final int samplePositionsMax;
    private final ResponsePermits permits = new ResponsePermits(RESPONSES_MAX, "pages of history");

    /** @param bodyBytesMax the largest body that fits in a frame */
    public HistoryHandlers(NodeStore store, BrokerNames brokers, AccessControl access, int bodyBytesMax) {
        this.store = store;
        this.brokers = brokers;
        this.access = access;
        int pageBytesMax = Math.min(bodyBytesMax, PAGE_BYTES_MAX);
        this.eventPositionsMax = pageBytesMax / HistoryBodies.EVENT_BYTES_MAX;
        this.samplePositionsMax = pageBytesMax / HistoryBodies.POSITION_BYTES_MAX;
    }

    /** Returns a page of a group's events or samples, of a broker's events, or of the events of all readable groups. */
    public void history(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        HistoryRequestHeader header = HistoryRequestHeader.from(fields);
        Caller caller = exchange.caller();
        // The router has checked the permission for a single group or a broker.
        boolean restricted = HistoryRequestHeader.isOfAllGroups(fields) && !mayRead(caller, "", "");
        HistoryRange range = range(fields, header)
                .with(new EventFilter(
                        header.search(),
                        kind(header),
                        header.deletions(),
                        restricted ? (topic, group) -> mayRead(caller, topic, group) : EventFilter.Scope.ALL));
        if (!permits.admit(exchange)) {
            return;
        }
        if (header.samples()) {
            store.history()
                    .samples(
                            range,
                            header.stepMillis(),
                            header.after(),
                            Math.min(header.max(), samplePositionsMax),
                            responder(
                                    exchange,
                                    page -> HistoryBodies.samples(page).encode()));
        } else {
            store.history()
                    .events(
                            range,
                            header.after(),
                            Math.min(header.max(), eventPositionsMax),
                            responder(
                                    exchange,
                                    page -> HistoryBodies.events(restricted ? withoutOtherGroups(page) : page)
                                            .encode()));
        }
    }

    private HistoryRange range(ExtFields fields, HistoryRequestHeader header) {
        if (HistoryRequestHeader.isOfBroker(fields)) {
            return HistoryRange.ofBroker(
                    NameFields.requireBroker(fields, brokers), header.sinceMillis(), header.untilMillis());
        }
        String topic = NameFields.optionalTopic(fields);
        if (header.deletions() && !topic.isEmpty()) {
            throw InvalidFieldException.bad(
                    FieldName.TOPIC, topic, "no topic with status=deleted, which is about whole groups");
        }
        return new HistoryRange(group(fields), topic, header.sinceMillis(), header.untilMillis());
    }

    private static @Nullable ChangeKind kind(HistoryRequestHeader header) {
        return header.kind().isEmpty()
                ? null
                : Stream.of(ChangeKind.values())
                        .filter(kind -> kind.name().equalsIgnoreCase(header.kind()))
                        .findFirst()
                        .orElseThrow(() -> InvalidFieldException.bad(
                                FieldName.KIND, header.kind(), "one of " + List.of(ChangeKind.values())));
    }

    private boolean mayRead(Caller caller, String topic, String group) {
        return access.allows(caller, () -> List.of(new Need(Permission.GET, topic, group)));
    }

    /** Removes what events reveal of groups besides their own: the number of their positions, and a clone's source. */
    private static HistoryPage<RecordedEvent> withoutOtherGroups(HistoryPage<RecordedEvent> page) {
        List<RecordedEvent> events = page.items().stream()
                .map(event -> new RecordedEvent(
                        event.revision(),
                        event.timeMillis(),
                        event.author(),
                        event.author().kind() == ChangeKind.CLONE ? "" : event.subject(),
                        event.changes().size(),
                        event.truncated(),
                        event.changes(),
                        event.group()))
                .toList();
        return new HistoryPage<>(page.revision(), page.knownSinceMillis(), page.complete(), events, page.next());
    }

    /** Returns a page of one group's or all groups' offsets at a past time or revision. */
    public void asOf(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        AsOfRequestHeader header = AsOfRequestHeader.from(fields);
        String group = group(fields);
        String topic = NameFields.optionalTopic(fields);
        AsOf point = header.revision() == AsOfRequestHeader.UNSET
                ? AsOf.time(header.timeMillis())
                : AsOf.revision(header.revision());
        if (permits.admit(exchange)) {
            store.history()
                    .asOf(
                            group,
                            topic,
                            point,
                            header.after(),
                            samplePositionsMax,
                            responder(
                                    exchange,
                                    page -> HistoryBodies.pastOffsets(page, group.equals(OffsetHistory.ALL_GROUPS))
                                            .encode()));
        }
    }

    /** Returns a page of an operation's events, if the sender may read all positions in that page. */
    public void operation(RemotingCommand request, RequestExchange exchange) {
        OperationRequestHeader header = OperationRequestHeader.from(request.extFields());
        if (permits.admit(exchange)) {
            store.history()
                    .operation(
                            header.revision(),
                            header.after(),
                            eventPositionsMax,
                            new ReadResponder<>(
                                    exchange,
                                    (revision, page) -> respondWithOperation(exchange, header, revision, page)));
        }
    }

    /** Returns a part of the whole history. */
    public void export(RemotingCommand request, RequestExchange exchange) {
        if (permits.admit(exchange)) {
            store.history()
                    .export(
                            request.extFields().getOr(FieldName.AFTER, ""),
                            new ReadResponder<>(
                                    exchange,
                                    (revision, part) -> exchange.succeed(
                                            new HistoryPartHeader(revision, part.next()).toFields(), part.bytes())));
        }
    }

    private void respondWithOperation(
            RequestExchange exchange, OperationRequestHeader header, long revision, HistoryPage<RecordedEvent> page) {
        if (header.after().isEmpty() && page.items().isEmpty() && page.next().isEmpty()) {
            exchange.fail(
                    ErrorKind.NOT_FOUND,
                    "history has no change at revision=" + header.revision()
                            + (page.complete() ? "" : ", and this node's history is incomplete there")
                            + "; see 'tidemark offsets history' for the recorded changes",
                    AnswerHeader.notFound(revision, false)
                            .toFields()
                            .with(FieldName.COMPLETE, Boolean.toString(page.complete())));
        } else if (!access.allows(exchange.caller(), () -> needs(page.items()))) {
            // The remark names no topic or group, because the sender may not learn what the operation changed.
            exchange.fail(
                    ErrorKind.NO_PERMISSION,
                    "account=" + exchange.caller().account()
                            + " lacks the permission GET for some of what the operation at revision="
                            + header.revision() + " changed");
        } else {
            exchange.succeed(
                    AnswerHeader.success(revision).toFields(),
                    HistoryBodies.events(page).encode());
        }
    }

    /** An event without positions does not show which group it belongs to, so it needs the permission for all groups. */
    private static List<Need> needs(List<RecordedEvent> events) {
        if (events.stream().anyMatch(event -> event.changes().isEmpty())) {
            return List.of(new Need(Permission.GET, "", ""));
        }
        return events.stream()
                .flatMap(event -> event.changes().stream())
                .map(change -> change.key().row())
                .distinct()
                .map(row -> new Need(Permission.GET, RowKey.topic(row), RowKey.group(row)))
                .toList();
    }

    private static <T> ReadListener<HistoryPage<T>> responder(
            RequestExchange exchange, Function<HistoryPage<T>, byte[]> body) {
        return new ReadResponder<>(
                exchange,
                (revision, page) ->
                        exchange.succeed(AnswerHeader.success(revision).toFields(), body.apply(page)));
    }

    private static String group(ExtFields fields) {
        return fields.get(FieldName.CONSUMER_GROUP) == null
                ? OffsetHistory.ALL_GROUPS
                : NameFields.requireGroup(fields, FieldName.CONSUMER_GROUP);
    }
}
