package io.tidemark.client;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.ChangedResponseHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.FormatLevelsBody;
import io.tidemark.core.protocol.GroupListBody;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.MemberResponseHeader;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.QueryConsumerOffsetResponseHeader;
import io.tidemark.core.protocol.QueryOffsetsResponseBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.core.protocol.SnapshotPartHeader;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import io.tidemark.core.version.Releases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A response, with one decoding method per kind of request. Each method throws the {@link TidemarkException} that
 * matches an error response, or {@link InvalidFieldException} if the response is malformed.
 */
final class NodeResponse {

    private final Request request;
    private final RemotingCommand command;
    private final ServerAddress from;

    NodeResponse(Request request, RemotingCommand command, ServerAddress from) {
        this.request = request;
        this.command = command;
        this.from = from;
    }

    /** Decodes the result of a request from its response. */
    interface Reader<T> {
        T read(NodeResponse response) throws TidemarkException;
    }

    /** Decodes this response with the reader. A malformed response counts as no response. */
    <T> T readBy(Reader<T> reader) throws TidemarkException {
        try {
            return reader.read(this);
        } catch (InvalidFieldException | InvalidPositionException e) {
            throw request.noResponse("the response from " + from + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the node that responded. */
    ServerAddress from() {
        return from;
    }

    /** Returns whether the request failed with this kind of error. */
    boolean is(ErrorKind kind) {
        return errorKind() == kind;
    }

    /** Returns whether the history of a node that has found no operation has a gap there. */
    boolean hasHistoryGap() {
        return "false".equals(command.extFields().get(FieldName.COMPLETE));
    }

    /** Returns whether the response has this code. For RocketMQ's brokers, which send no error kind. */
    boolean hasCode(int code) {
        return command.code() == code;
    }

    /** Returns the fields of a successful response. */
    ExtFields fields() throws TidemarkException {
        requireSuccess();
        return command.extFields();
    }

    /** Returns the body of a successful response. */
    byte[] body() throws TidemarkException {
        requireSuccess();
        return command.body();
    }

    /** Returns the revision of a commit or of a written snapshot. */
    long revision() throws TidemarkException {
        requireSuccess();
        return command.extFields().requireLong(FieldName.REVISION);
    }

    OffsetAnswer offset() throws TidemarkException {
        AnswerHeader header = AnswerHeader.from(command.extFields());
        if (command.code() == ResponseCode.QUERY_NOT_FOUND) {
            return new OffsetAnswer(Optional.empty(), header.revision(), false);
        }
        if (command.code() == ResponseCode.STALE_NOT_FOUND) {
            return new OffsetAnswer(Optional.empty(), header.revision(), true);
        }
        requireSuccess();
        QueryConsumerOffsetResponseHeader found = QueryConsumerOffsetResponseHeader.from(command.extFields());
        return new OffsetAnswer(Optional.of(found.offset()), found.revision(), found.stale());
    }

    OffsetsAnswer offsets(int expected) throws TidemarkException {
        requireSuccess();
        QueryOffsetsResponseBody body = QueryOffsetsResponseBody.decode(command.body());
        if (body.size() != expected) {
            throw new InvalidFieldException(
                    FieldName.POSITIONS, "positions: " + body.size() + " entries, expected " + expected);
        }
        List<Optional<Long>> offsets = IntStream.range(0, expected)
                .mapToObj(i -> body.found(i) ? Optional.of(body.offset(i)) : Optional.<Long>empty())
                .toList();
        long revision = command.extFields().requireLong(FieldName.REVISION);
        return new OffsetsAnswer(offsets, revision, command.extFields().flag(FieldName.STALE));
    }

    /** Returns the only position of a query with times. */
    TimedOffset timedOffset() throws TidemarkException {
        OffsetsAnswer found = offsets(1);
        return new Results.Timed(
                new OffsetAnswer(found.offsets().get(0), found.revision(), found.stale()),
                Times.known(
                        1_000 * QueryOffsetsResponseBody.decode(command.body()).movedSeconds(0)),
                !command.extFields().getOr(FieldName.RESETS, "").equals("0"));
    }

    FormatLevelsBody formatLevels() throws TidemarkException {
        return FormatLevelsBody.decode(body());
    }

    BrokerList brokers() throws TidemarkException {

        requireSuccess();
        BrokerListBody body = BrokerListBody.decode(command.body());
        return new BrokerList(
                body.supported(),
                body.brokers().stream().map(NodeResponse::brokerStatus).toList());
    }

    List<BrokerVerdict> verdicts() throws TidemarkException {
        return checks().stream().map(BrokerCheck::verdict).toList();
    }

    List<BrokerCheck> checks() throws TidemarkException {
        requireSuccess();
        return VerdictListBody.decode(command.body()).brokers();
    }

    List<BrokerStatus> observingBrokers() throws TidemarkException {
        return listedBrokers().stream()
                .filter(BrokerListBody.Broker::observing)
                .map(NodeResponse::brokerStatus)
                .toList();
    }

    List<BrokerNotice> brokerNotices() throws TidemarkException {
        return listedBrokers().stream()
                .flatMap(broker -> brokerNotice(broker).stream())
                .toList();
    }

    private List<BrokerListBody.Broker> listedBrokers() throws TidemarkException {
        return BrokerListBody.decode(body()).brokers();
    }

    private static Optional<BrokerNotice> brokerNotice(BrokerListBody.Broker broker) {
        String kind = broker.noticeKind();
        String text = broker.notice();
        Long ageMillis = broker.noticeAgeMillis();
        return kind == null || text == null || ageMillis == null
                ? Optional.empty()
                : Optional.of(new BrokerNotice(broker.broker(), kind, text, Duration.ofMillis(ageMillis)));
    }

    private static BrokerStatus brokerStatus(BrokerListBody.Broker broker) {
        return new BrokerStatus(
                broker.broker(),
                broker.defaultBroker(),
                broker.attached(),
                broker.owner(),
                broker.epoch(),
                broker.acting(),
                broker.token(),
                Duration.ofMillis(broker.lastWriteAgeMillis()),
                broker.skipped(),
                broker.unseenChanges());
    }

    ChangeAnswer changed() throws TidemarkException {
        requireSuccess();
        ChangedResponseHeader header = ChangedResponseHeader.from(command.extFields());
        return new ChangeAnswer(header.revision(), header.changed());
    }

    GroupPage<GroupSummary> groups() throws TidemarkException {
        requireSuccess();
        List<GroupSummary> groups = GroupListBody.decode(command.body()).groups().stream()
                .map(group -> new GroupSummary(
                        group.group(),
                        group.topics(),
                        group.positions(),
                        group.brokers(),
                        Times.known(group.movedMillis()),
                        Times.known(group.committedMillis())))
                .toList();
        return new GroupPage<>(PageResponseHeader.from(command.extFields()), groups);
    }

    /** Returns a page of positions, which is empty if the group does not exist. */
    GroupPage<GroupPosition> groupPositions() throws TidemarkException {
        if (command.code() == ResponseCode.QUERY_NOT_FOUND || command.code() == ResponseCode.STALE_NOT_FOUND) {
            AnswerHeader header = AnswerHeader.from(command.extFields());
            return new GroupPage<>(new PageResponseHeader(header.revision(), header.stale(), false), List.of());
        }
        return positions();
    }

    GroupPage<GroupPosition> positions() throws TidemarkException {
        requireSuccess();
        GroupOffsetsBody body = GroupOffsetsBody.decode(command.body());
        PositionList list = body.positions();
        List<GroupPosition> positions = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
            if (i > 0 && list.rowOf(i) == list.rowOf(i - 1)) {
                // The positions of a row share its key and times.
                GroupPosition previous = positions.get(i - 1);
                PositionKey key = new PositionKey(previous.key().row(), list.queueId(i));
                positions.add(new GroupPosition(
                        key, body.offset(i), body.held(i), previous.lastMove(), previous.lastCommit()));
            } else {
                positions.add(groupPosition(body, i));
            }
        }
        return new GroupPage<>(PageResponseHeader.from(command.extFields()), positions);
    }

    private static GroupPosition groupPosition(GroupOffsetsBody body, int i) {
        PositionList positions = body.positions();
        int row = positions.rowOf(i);
        try {
            PositionKey key = PositionKey.of(
                    positions.broker(row), positions.topic(row), positions.group(row), positions.queueId(i));
            return new GroupPosition(
                    key,
                    body.offset(i),
                    body.held(i),
                    Times.known(1_000 * body.movedSeconds(row)),
                    Times.known(1_000 * body.committedSeconds(row)));
        } catch (InvalidPositionException e) {
            throw new InvalidFieldException(FieldName.ofPosition(i, "key"), String.valueOf(e.getMessage()));
        }
    }

    /** Returns the snapshot part that was requested from byte offset {@code from}. */
    SnapshotPart snapshotPart(long from) throws TidemarkException {
        requireSuccess();
        SnapshotPartHeader header = SnapshotPartHeader.from(command.extFields());
        SnapshotPart part = new SnapshotPart(header.revision(), header.bytes(), from, command.body());
        if (part.content().length == 0 || part.end() > part.fileBytes()) {
            throw new InvalidFieldException(
                    FieldName.BODY,
                    "body: " + part.content().length + " bytes at offset " + from + ", file size " + part.fileBytes());
        }
        return part;
    }

    NodeStatusBody status() throws TidemarkException {
        requireSuccess();
        return NodeStatusBody.decode(command.body());
    }

    /** A node's status, and its version or "" if it reports none. */
    record VersionedStatus(NodeStatusBody status, String version) {}

    VersionedStatus versionedStatus() throws TidemarkException {
        return new VersionedStatus(status(), command.extFields().getOr(FieldName.VERSION, ""));
    }

    /** As {@link #versionedStatus}, but rejects a node of an unsupported release. */
    VersionedStatus supportedStatus() throws TidemarkException {
        VersionedStatus node = versionedStatus();
        if (!Releases.isSupported(node.version())) {
            throw new UnavailableException(Releases.nodeTooOld(from.toString()));
        }
        return node;
    }

    StepAnswer step() throws TidemarkException {
        requireSuccess();
        boolean done = MemberResponseHeader.from(command.extFields()).done();
        return new StepAnswer(done, Objects.requireNonNullElse(command.remark(), ""));
    }

    /**
     * Throws unless the request succeeded. Code 0 with an error kind is a failure: a node of 0.8.0 responds in that way
     * to request 15 (commit one offset) if the position is held.
     */
    private void requireSuccess() throws TidemarkException {
        if (command.code() != ResponseCode.SUCCESS || command.extFields().get(FieldName.ERROR_KIND) != null) {
            throw error();
        }
    }

    private TidemarkException error() {
        String remark = command.remark();
        String message = remark == null ? "code=" + command.code() : remark;
        ErrorKind kind = errorKind();
        if (kind == null) {
            return request.unrecognizedResponse(from + " responded with code=" + command.code() + ": " + message);
        }
        String told = from + ": " + message;
        return switch (kind) {
            case BUSY -> new BusyException(told);
            case UNAVAILABLE -> new UnavailableException(told);
            case OUTCOME_UNKNOWN -> new OutcomeUnknownException(told);
            case NO_SPACE -> new NoSpaceException(told);
            case TOO_LARGE, INVALID_FIELD -> new InvalidRequestException(told);
            case NO_PERMISSION -> new NoPermissionException(told);
            case HELD -> new HeldException(told + " (fetch it with ReadOptions.takingOver, and continue from there)");
            case FENCED -> new FencedException(told);
            case CONDITION_FAILED -> new ConditionFailedException(told);
            case UNSUPPORTED, NOT_FOUND, STALE_NOT_FOUND, NO_TOPIC, NOT_ONLINE, REFUSED, INTERNAL ->
                new RefusedException(told);
        };
    }

    /** Returns the error kind in the response, else the kind that its code implies, else null. */
    private @Nullable ErrorKind errorKind() {
        ErrorKind named = AnswerHeader.from(command.extFields()).errorKind();
        if (named != null) {
            return named;
        }
        return switch (command.code()) {
            case ResponseCode.SYSTEM_BUSY -> ErrorKind.BUSY;
            case ResponseCode.REQUEST_CODE_NOT_SUPPORTED -> ErrorKind.UNSUPPORTED;
            case ResponseCode.SERVICE_NOT_AVAILABLE -> ErrorKind.UNAVAILABLE;
            case ResponseCode.NO_PERMISSION -> ErrorKind.NO_PERMISSION;
            case ResponseCode.INVALID_PARAMETER -> ErrorKind.INVALID_FIELD;
            case ResponseCode.OUTCOME_UNKNOWN -> ErrorKind.OUTCOME_UNKNOWN;
            case ResponseCode.NO_SPACE -> ErrorKind.NO_SPACE;
            default -> null;
        };
    }
}
