package io.tidemark.client;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AddMemberRequestHeader;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.CloneGroupRequestHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ConditionalCommitBody;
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
import org.jspecify.annotations.Nullable;

/**
 * A request's code, fields and body, and whether it may change state. If it may, a missing response leaves the outcome
 * unknown.
 */
final class Request {

    private static final byte[] NO_BODY = new byte[0];

    /** The offset that removes a position in {@link #restore}. */
    private static final long REMOVED = -1;

    private final int code;
    private final ExtFields fields;
    private final byte[] body;
    private final boolean changes;
    private final boolean repeatable;

    /** Supplies the fields each time the request is sent; null if they are always {@link #fields}. */
    private final @Nullable Supplier<ExtFields> fieldsPerAttempt;

    private Request(int code, ExtFields fields, byte[] body, boolean changes) {
        this(code, fields, body, changes, !changes, null);
    }

    private Request(
            int code,
            ExtFields fields,
            byte[] body,
            boolean changes,
            boolean repeatable,
            @Nullable Supplier<ExtFields> fieldsPerAttempt) {
        this.code = code;
        this.fields = fields;
        this.body = body;
        this.changes = changes;
        this.repeatable = repeatable;
        this.fieldsPerAttempt = fieldsPerAttempt;
    }

    /** Creates a request without a body that changes nothing. */
    static Request read(int code, ExtFields fields) {
        return new Request(code, fields, NO_BODY, false);
    }

    /** Creates a request without a body that may change state. */
    static Request change(int code, ExtFields fields) {
        return new Request(code, fields, NO_BODY, true);
    }

    /** Returns a copy that also has an author's fields. */
    Request by(AuthorHeader author) {
        return new Request(code, author.addTo(fields), body, changes, repeatable, fieldsPerAttempt);
    }

    /** Returns a copy that is retried after an unknown outcome. */
    Request repeatable() {
        return new Request(code, fields, body, changes, true, fieldsPerAttempt);
    }

    /** Returns a copy that gets new fields each time it is sent. */
    Request withFieldsPerAttempt(Supplier<ExtFields> supplier) {
        return new Request(code, fields, body, changes, repeatable, supplier);
    }

    /** Returns a copy of a commit that a node rejects as held even after another client's query has released the hold. */
    Request sparingResets() {
        Supplier<ExtFields> perAttempt = fieldsPerAttempt;
        return new Request(
                code,
                fields.with(FieldName.TAKE_OVER, "false"),
                body,
                changes,
                repeatable,
                perAttempt == null ? null : () -> perAttempt.get().with(FieldName.TAKE_OVER, "false"));
    }

    /** Creates the commit that ends the holds of the resets that were read at a revision. It moves no offset. */
    static Request takeOver(List<Position> read, long revision) throws InvalidRequestException {
        ExtFields fields = ExtFields.builder()
                .add(FieldName.TAKE_OVER, "true")
                .add(FieldName.REVISION, revision)
                .build();
        Request commit = commitIf(read.stream()
                .map(position -> ConditionalOffset.ifOffsetIs(position, position.offset()))
                .toList());
        return new Request(commit.code, fields, commit.body, true).repeatable();
    }

    static Request commit(Position position) {
        PositionKey key = position.key();
        String row = key.row();
        ExtFields fields = new UpdateConsumerOffsetRequestHeader(
                        RowKey.group(row), RowKey.topic(row), key.queueId(), position.offset(), RowKey.broker(row))
                .toFields();
        return change(RequestCode.UPDATE_CONSUMER_OFFSET, fields);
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
        return withBody(code, fields, () -> batch(positions).build().encode(), true);
    }

    static Request commitIf(List<ConditionalOffset> offsets) throws InvalidRequestException {
        CommitOffsetsBody.Builder batch =
                batch(offsets.stream().map(offset -> offset.position).toList());
        long[] conditions =
                offsets.stream().mapToLong(offset -> offset.condition).toArray();
        return withBody(
                RequestCode.COMMIT_IF,
                ExtFields.EMPTY,
                () -> ConditionalCommitBody.of(batch.build(), conditions).encode(),
                true);
    }

    static Request restore(List<Position> positions, List<PositionKey> removals) throws InvalidRequestException {
        CommitOffsetsBody.Builder batch = batch(positions);
        for (PositionKey key : removals) {
            String row = key.row();
            batch.add(RowKey.broker(row), RowKey.topic(row), RowKey.group(row), key.queueId(), REMOVED);
        }
        return withBody(
                RequestCode.RESTORE_OFFSETS,
                ExtFields.EMPTY,
                () -> batch.build().encode(),
                true);
    }

    /** Creates the request that asks whether a node would accept a change of this kind. */
    static Request check(String kind, List<Position> positions, List<PositionKey> removals)
            throws InvalidRequestException {
        return new Request(
                RequestCode.CHECK_CHANGE,
                ExtFields.of(FieldName.CHANGE, kind),
                restore(positions, removals).body,
                false);
    }

    private static CommitOffsetsBody.Builder batch(List<Position> positions) {
        CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
        NamedRow names = NamedRow.NONE;
        for (Position position : positions) {
            names = names.next(position.key().row());
            batch.add(
                    names.broker(), names.topic(), names.group(), position.key().queueId(), position.offset());
        }
        return batch;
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
        return read(RequestCode.QUERY_CONSUMER_OFFSET, fields.build());
    }

    /**
     * Creates a query. It is safe to repeat even if it releases held positions, because the caller checks the offsets in
     * the retry's response.
     */
    static Request query(List<PositionKey> keys, Consistency consistency, boolean takeOver, boolean times)
            throws InvalidRequestException {
        QueryOffsetsBody.Builder batch = QueryOffsetsBody.builder();
        NamedRow names = NamedRow.NONE;
        for (PositionKey key : keys) {
            names = names.next(key.row());
            batch.add(names.broker(), names.topic(), names.group(), key.queueId());
        }
        ExtFields fields = takeOver ? ExtFields.of(FieldName.TAKE_OVER, "true") : consistency.toFields();
        return withBody(
                        RequestCode.QUERY_OFFSETS,
                        times ? fields.with(FieldName.TIMES, "true") : fields,
                        () -> batch.build().encode(),
                        takeOver)
                .repeatable();
    }

    static Request listGroups(String after, Consistency consistency) {
        ExtFields fields =
                new ListGroupsRequestHeader(after, ListGroupsRequestHeader.MAX_DEFAULT, consistency).toFields();
        return read(RequestCode.LIST_GROUPS, fields);
    }

    static Request describeGroup(String group, String after, Consistency consistency) {
        ExtFields fields = new DescribeGroupRequestHeader(group, after, consistency).toFields();
        return read(RequestCode.DESCRIBE_GROUP, fields);
    }

    static Request listOffsets(String after) {
        ExtFields fields = new ListOffsetsRequestHeader(after, Consistency.LINEARIZABLE).toFields();
        return read(RequestCode.LIST_OFFSETS, fields);
    }

    static Request reset(List<Position> positions) throws InvalidRequestException {
        return positions(RequestCode.RESET_OFFSETS, ExtFields.EMPTY, positions);
    }

    static Request delete(DeleteOffsetsRequestHeader header) {
        return change(RequestCode.DELETE_OFFSETS, header.toFields());
    }

    static Request cloneGroup(CloneGroupRequestHeader header) {
        return change(RequestCode.CLONE_GROUP, header.toFields());
    }

    static Request listBrokers() {
        return read(RequestCode.LIST_BROKERS, ExtFields.EMPTY);
    }

    static Request checkBrokers() {
        return read(RequestCode.CHECK_BROKERS, ExtFields.EMPTY);
    }

    static Request retireBrokerMembers(String name) {
        return change(RequestCode.RETIRE_MEMBERS, ExtFields.of(FieldName.BROKER_NAME, name));
    }

    static Request forgetBroker(String name) {
        return change(RequestCode.FORGET_BROKER, ExtFields.of(FieldName.BROKER_NAME, name));
    }

    static Request writeSnapshot() {
        return change(RequestCode.WRITE_SNAPSHOT, ExtFields.EMPTY);
    }

    static Request status() {
        return read(RequestCode.NODE_STATUS, ExtFields.EMPTY);
    }

    /** @param header {@link ReadSnapshotRequestHeader#FIRST}, or the offset at which to continue */
    static Request readSnapshot(ReadSnapshotRequestHeader header) {
        return read(RequestCode.READ_SNAPSHOT, header.toFields());
    }

    static Request confirmBackup(long revision) {
        return read(
                RequestCode.READ_SNAPSHOT,
                ExtFields.builder()
                        .add(FieldName.REVISION, revision)
                        .add(FieldName.FROM, 0)
                        .add(FieldName.BACKED_UP, "true")
                        .build());
    }

    static Request addMember(String node, ServerAddress raft) {
        ExtFields fields = new AddMemberRequestHeader(node, raft.host(), raft.port()).toFields();
        return change(RequestCode.ADD_MEMBER, fields);
    }

    static Request updateMember(String node, ServerAddress raft) {
        return change(RequestCode.UPDATE_MEMBER, new AddMemberRequestHeader(node, raft.host(), raft.port()).toFields());
    }

    static Request promoteMember(String node) {
        return change(RequestCode.PROMOTE_MEMBER, new MemberRequestHeader(node).toFields());
    }

    static Request removeMember(String node) {
        return change(RequestCode.REMOVE_MEMBER, new MemberRequestHeader(node).toFields());
    }

    static Request replaceMember(String node) {
        return change(RequestCode.REPLACE_MEMBER, new MemberRequestHeader(node).toFields());
    }

    /** @param node the new leader, or "" to let the leader choose */
    static Request transferLeadership(String node) {
        return change(RequestCode.TRANSFER_LEADERSHIP, new MemberRequestHeader(node).toFields());
    }

    static Request formatLevels() {
        return read(RequestCode.FORMAT_LEVELS, ExtFields.EMPTY);
    }

    static Request formCluster() {
        return change(RequestCode.FORM_CLUSTER, ExtFields.EMPTY);
    }

    static Request upgradeCluster() {
        return change(RequestCode.UPGRADE_CLUSTER, ExtFields.EMPTY);
    }

    /** Returns whether the request may change state, so that a missing response leaves the outcome unknown. */
    boolean changes() {
        return changes;
    }

    /** Returns whether the request is safe to retry after an unknown outcome. That holds for all reads. */
    boolean mayBeRepeated() {
        return repeatable;
    }

    /** Returns whether this is a stale read, which any node can serve without a leader. */
    boolean isServedByAnyNode() {
        return !changes && Consistency.from(fields) == Consistency.STALE;
    }

    RemotingCommand toCommand(int opaque) {
        return RemotingCommand.request(code, opaque, fieldsPerAttempt == null ? fields : fieldsPerAttempt.get(), body);
    }

    /** Returns the exception for a request that was sent but got no readable response. */
    TidemarkException noResponse(String message, Throwable cause) {
        return changes && !ConnectionFailure.precedesRequests(cause)
                ? new OutcomeUnknownException(message, cause)
                : new UnavailableException(message, cause);
    }

    /** Returns the exception for a request that is abandoned before its response. */
    TidemarkException noResponse(String message) {
        return changes ? new OutcomeUnknownException(message) : new UnavailableException(message);
    }

    /**
     * Returns the exception for an unknown response code, which may come from a newer node or another kind of server.
     */
    TidemarkException unrecognizedResponse(String message) {
        return changes ? new OutcomeUnknownException(message) : new RefusedException(message);
    }
}
