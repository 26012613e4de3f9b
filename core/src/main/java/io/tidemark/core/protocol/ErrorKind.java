package io.tidemark.core.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The machine-readable reason for a failed request, sent in the ext field {@code errorKind}. Every kind except
 * {@link #OUTCOME_UNKNOWN} guarantees that the request was not applied and never will be.
 */
public enum ErrorKind {
    /**
     * Requests arrive faster than the node can store them, or the client has reached a limit.
     *
     * <p>Follow "TidemarkCommitsSlow". If TidemarkCommitsSlow is not firing, use fewer clients, and send more offsets in each request.
     */
    BUSY(ResponseCode.SYSTEM_BUSY),
    /**
     * The cluster has no leader, or too few of its nodes work.
     *
     * <p>Follow "TidemarkNoLeader".
     */
    UNAVAILABLE(ResponseCode.SERVICE_NOT_AVAILABLE),
    /**
     * The leader failed or changed during a write, or the write timed out. The write may or may not have been applied.
     *
     * <p>Before you repeat the write, read the offset to see whether it has changed. If this error recurs, follow
     * "TidemarkLeaderChangesOften".
     */
    OUTCOME_UNKNOWN(ResponseCode.OUTCOME_UNKNOWN),
    /**
     * The disk with the node's "Raft log" is full, or the number of stored offsets has reached a limit. Commits fail shortly before that
     * limit, because the node reserves capacity for resets.
     *
     * <p>If the disk is full, free space on it. If the disk has space, see "TidemarkTableFull".
     */
    NO_SPACE(ResponseCode.NO_SPACE),
    /**
     * The offsets in one request take more than 1 MiB.
     *
     * <p>Send the offsets in several smaller requests.
     */
    TOO_LARGE(ResponseCode.INVALID_PARAMETER),
    /**
     * The queue was reset, and no consumer has continued from the new offset yet. The node rejected a consumer's commit, because that
     * commit would have overwritten the reset.
     *
     * <p>Nothing, as an operator. The consumer must read the new offset, and continue from there.
     */
    HELD(ResponseCode.SYSTEM_ERROR),
    /**
     * A field of the request is missing or invalid.
     *
     * <p>Correct the field that the error's message names.
     */
    INVALID_FIELD(ResponseCode.INVALID_PARAMETER),
    /**
     * The request is not signed with a valid account and secret key, or the account lacks a permission.
     *
     * <p>Check the client's account and secret key, or grant the account the missing permission.
     */
    NO_PERMISSION(ResponseCode.NO_PERMISSION),
    /**
     * The requested offset, group, bookmark or change in the history does not exist. This error is normal for a new group, which has no
     * offsets yet.
     *
     * <p>Check the names in the request.
     */
    NOT_FOUND(ResponseCode.QUERY_NOT_FOUND),
    /**
     * A read with {@code tidemark offsets get --stale} did not find the offset. Such a read uses only one node's copy of the offsets,
     * which may be out of date.
     *
     * <p>Read the offset again without {@code --stale}.
     */
    STALE_NOT_FOUND(ResponseCode.STALE_NOT_FOUND),
    /**
     * A RocketMQ client asked the node for a topic's route. Either the topic's name is invalid, or the topic is the retry topic of a
     * group that has no offsets in Tidemark.
     *
     * <p>Check the topic's name.
     */
    NO_TOPIC(ResponseCode.TOPIC_NOT_EXIST),
    /**
     * A RocketMQ tool asked the node for a group's connected consumers. Only a broker knows which consumers are connected.
     *
     * <p>Send the request to a broker, or run {@code tidemark groups describe GROUP}.
     */
    NOT_ONLINE(ResponseCode.CONSUMER_NOT_ONLINE),
    /**
     * The node does not know this type of request.
     *
     * <p>If the client is newer than the node, upgrade the node. If the request is meant for a RocketMQ broker, send it to a broker.
     */
    UNSUPPORTED(ResponseCode.REQUEST_CODE_NOT_SUPPORTED),
    /**
     * The node rejected the request for a reason that no other error covers, such as a response that is too large.
     *
     * <p>Do what the error's message says.
     */
    REFUSED(ResponseCode.SYSTEM_ERROR),
    /**
     * The request has hit a bug in Tidemark.
     *
     * <p>Report the bug, and attach the node's log file, {@code tidemark.log}.
     */
    INTERNAL(ResponseCode.SYSTEM_ERROR),
    /**
     * A master or application tried to write offsets after another master or process had taken the "claim", the right to write those
     * offsets.
     *
     * <p>Just after a failover, this error is normal. If a master keeps getting this error, see the plug-in's state {@code FENCED}. See
     * "Plug-in states".
     */
    FENCED(ResponseCode.FENCED),
    /**
     * An application made a conditional commit, and the stored offset did not meet the commit's condition.
     *
     * <p>The application must read the offset again.
     */
    CONDITION_FAILED(ResponseCode.CONDITION_FAILED);

    private final int code;

    ErrorKind(int code) {
        this.code = code;
    }

    /** Returns the corresponding response code. */
    public int code() {
        return code;
    }

    /** Returns the kind with this name, or null if this version does not know it. */
    public static @Nullable ErrorKind named(String name) {
        for (ErrorKind kind : VALUES) {
            if (kind.name().equals(name)) {
                return kind;
            }
        }
        return null;
    }

    private static final ErrorKind[] VALUES = values();
}
