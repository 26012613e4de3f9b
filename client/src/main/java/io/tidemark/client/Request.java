package io.tidemark.client;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AddMemberRequestHeader;
import io.tidemark.core.protocol.CloneGroupRequestHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.DeleteOffsetsRequestHeader;
import io.tidemark.core.protocol.DescribeGroupRequestHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.ListGroupsRequestHeader;
import io.tidemark.core.protocol.ListOffsetsRequestHeader;
import io.tidemark.core.protocol.MemberRequestHeader;
import io.tidemark.core.protocol.QueryConsumerOffsetRequestHeader;
import io.tidemark.core.protocol.QueryOffsetsBody;
import io.tidemark.core.protocol.ReadSnapshotRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.UpdateConsumerOffsetRequestHeader;
import java.util.List;
import java.util.function.Supplier;

/**
 * A request's code, fields and body, and whether it may change state. If it may, a missing response leaves the outcome
 * unknown.
 */
final class Request {

    private static final byte[] NO_BODY = new byte[0];

    private final int code;
    private final ExtFields fields;
    private final byte[] body;
    private final boolean changes;

    private Request(int code, ExtFields fields, byte[] body, boolean changes) {
        this.code = code;
        this.fields = fields;
        this.body = body;
        this.changes = changes;
    }

    static Request commit(Position position) {
        PositionKey key = position.key();
        String row = key.row();
        ExtFields fields = new UpdateConsumerOffsetRequestHeader(
                        RowKey.group(row), RowKey.topic(row), key.queueId(), position.offset(), RowKey.broker(row))
                .toFields();
        return new Request(RequestCode.UPDATE_CONSUMER_OFFSET, fields, NO_BODY, true);
    }

    static Request commit(List<Position> positions) throws InvalidRequestException {
        return positions(RequestCode.COMMIT_OFFSETS, ExtFields.EMPTY, positions);
    }

    /** Creates a commit that the node records in its audit log. */
    static Request commitByOperator(List<Position> positions) throws InvalidRequestException {
        return positions(RequestCode.COMMIT_OFFSETS, ExtFields.of(FieldName.BY_OPERATOR, "true"), positions);
    }

    private static Request positions(int code, ExtFields fields, List<Position> positions)
            throws InvalidRequestException {
        CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
        for (Position position : positions) {
            PositionKey key = position.key();
            String row = key.row();
            batch.add(RowKey.broker(row), RowKey.topic(row), RowKey.group(row), key.queueId(), position.offset());
        }
        return withBody(code, fields, () -> batch.build().encode(), true);
    }

    private static Request withBody(int code, ExtFields fields, Supplier<byte[]> body, boolean changes)
            throws InvalidRequestException {
        try {
            return new Request(code, fields, body.get(), changes);
        } catch (InvalidFieldException e) {
            throw new InvalidRequestException("the batch cannot be sent: " + e.getMessage(), e);
        }
    }

    /** Creates a query that does not release a held position. The same request from a RocketMQ consumer releases it. */
    static Request query(PositionKey key, Consistency consistency) {
        String row = key.row();
        ExtFields.Builder fields = ExtFields.builder();
        new QueryConsumerOffsetRequestHeader(
                        RowKey.group(row), RowKey.topic(row), key.queueId(), RowKey.broker(row), consistency)
                .toFields()
                .forEach(fields::add);
        fields.add(FieldName.TAKE_OVER, "false");
        return new Request(RequestCode.QUERY_CONSUMER_OFFSET, fields.build(), NO_BODY, false);
    }

    static Request query(List<PositionKey> keys, Consistency consistency, boolean takeOver)
            throws InvalidRequestException {
        QueryOffsetsBody.Builder batch = QueryOffsetsBody.builder();
        for (PositionKey key : keys) {
            String row = key.row();
            batch.add(RowKey.broker(row), RowKey.topic(row), RowKey.group(row), key.queueId());
        }
        ExtFields fields = takeOver ? ExtFields.of(FieldName.TAKE_OVER, "true") : consistency.toFields();
        return withBody(RequestCode.QUERY_OFFSETS, fields, () -> batch.build().encode(), takeOver);
    }

    static Request listGroups(String after, Consistency consistency) {
        ExtFields fields =
                new ListGroupsRequestHeader(after, ListGroupsRequestHeader.MAX_DEFAULT, consistency).toFields();
        return new Request(RequestCode.LIST_GROUPS, fields, NO_BODY, false);
    }

    static Request describeGroup(String group, String after, Consistency consistency) {
        ExtFields fields = new DescribeGroupRequestHeader(group, after, consistency).toFields();
        return new Request(RequestCode.DESCRIBE_GROUP, fields, NO_BODY, false);
    }

    static Request listOffsets(String after) {
        ExtFields fields = new ListOffsetsRequestHeader(after, Consistency.LINEARIZABLE).toFields();
        return new Request(RequestCode.LIST_OFFSETS, fields, NO_BODY, false);
    }

    static Request reset(List<Position> positions) throws InvalidRequestException {
        return positions(RequestCode.RESET_OFFSETS, ExtFields.EMPTY, positions);
    }

    static Request delete(DeleteOffsetsRequestHeader header) {
        return new Request(RequestCode.DELETE_OFFSETS, header.toFields(), NO_BODY, true);
    }

    static Request cloneGroup(CloneGroupRequestHeader header) {
        return new Request(RequestCode.CLONE_GROUP, header.toFields(), NO_BODY, true);
    }

    static Request listBrokers() {
        return new Request(RequestCode.LIST_BROKERS, ExtFields.EMPTY, NO_BODY, false);
    }

    static Request forgetBroker(String name) {
        return new Request(RequestCode.FORGET_BROKER, ExtFields.of(FieldName.BROKER_NAME, name), NO_BODY, true);
    }

    static Request writeSnapshot() {
        return new Request(RequestCode.WRITE_SNAPSHOT, ExtFields.EMPTY, NO_BODY, true);
    }

    static Request status() {
        return new Request(RequestCode.NODE_STATUS, ExtFields.EMPTY, NO_BODY, false);
    }

    /** @param header {@link ReadSnapshotRequestHeader#FIRST}, or the offset at which to continue */
    static Request readSnapshot(ReadSnapshotRequestHeader header) {
        return new Request(RequestCode.READ_SNAPSHOT, header.toFields(), NO_BODY, false);
    }

    static Request addMember(String node, ServerAddress raft) {
        ExtFields fields = new AddMemberRequestHeader(node, raft.host(), raft.port()).toFields();
        return new Request(RequestCode.ADD_MEMBER, fields, NO_BODY, true);
    }

    static Request promoteMember(String node) {
        return new Request(RequestCode.PROMOTE_MEMBER, new MemberRequestHeader(node).toFields(), NO_BODY, true);
    }

    static Request removeMember(String node) {
        return new Request(RequestCode.REMOVE_MEMBER, new MemberRequestHeader(node).toFields(), NO_BODY, true);
    }

    static Request replaceMember(String node) {
        return new Request(RequestCode.REPLACE_MEMBER, new MemberRequestHeader(node).toFields(), NO_BODY, true);
    }

    /** @param node the new leader, or "" to let the leader choose */
    static Request transferLeadership(String node) {
        return new Request(RequestCode.TRANSFER_LEADERSHIP, new MemberRequestHeader(node).toFields(), NO_BODY, true);
    }

    static Request formatLevels() {
        return new Request(RequestCode.FORMAT_LEVELS, ExtFields.EMPTY, NO_BODY, false);
    }

    static Request upgradeCluster() {
        return new Request(RequestCode.UPGRADE_CLUSTER, ExtFields.EMPTY, NO_BODY, true);
    }

    /** Returns whether the request may change state, so that a missing response leaves the outcome unknown. */
    boolean changes() {
        return changes;
    }

    /**
     * Returns whether the request is safe to retry after an unknown outcome. That holds for all reads, even one that
     * releases held positions, because the caller resumes from the offsets in the retry's response.
     */
    boolean mayBeRepeated() {
        return !changes || code == RequestCode.QUERY_OFFSETS;
    }

    /** Returns whether this is a stale read, which any node can serve without a leader. */
    boolean isAnsweredByAnyNode() {
        return !changes && Consistency.from(fields) == Consistency.STALE;
    }

    RemotingCommand toCommand(int opaque) {
        return RemotingCommand.request(code, opaque, fields, body);
    }

    /** Returns the exception for a request that was sent but got no readable response. */
    TidemarkException unanswered(String message, Throwable cause) {
        return changes && !ConnectionFailure.precedesRequests(cause)
                ? new OutcomeUnknownException(message, cause)
                : new UnavailableException(message, cause);
    }

    /** Returns the exception for a request that is abandoned before its response. */
    TidemarkException unanswered(String message) {
        return changes ? new OutcomeUnknownException(message) : new UnavailableException(message);
    }

    /**
     * Returns the exception for an unknown response code, which may come from a newer node or another kind of server.
     */
    TidemarkException unrecognizedResponse(String message) {
        return changes ? new OutcomeUnknownException(message) : new RefusedException(message);
    }
}
