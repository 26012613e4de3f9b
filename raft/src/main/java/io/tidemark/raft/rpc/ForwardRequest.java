package io.tidemark.raft.rpc;

/**
 * A batch that a follower forwards to the leader. Its command becomes part of one log entry.
 *
 * <p>{@link MessageSerializer} writes the fields, so they must be primitives, strings or byte arrays.
 */
public final class ForwardRequest {

    private String groupId = "";
    private String sender = "";
    private long epoch;
    private long sequence;
    private long term;
    private byte[] command = {};

    /** For {@link MessageSerializer}. */
    ForwardRequest() {}

    /**
     * Creates a request.
     *
     * @param groupId the Raft group's id, which contains the cluster id
     * @param sender the follower's node id
     * @param epoch identifies the sender's stream; a higher epoch ends all lower ones
     * @param sequence the batch's number in its stream, from 0
     * @param term the term in which the sender knows the receiver as the leader
     * @param command an encoded command
     */
    public ForwardRequest(String groupId, String sender, long epoch, long sequence, long term, byte[] command) {
        this.groupId = groupId;
        this.sender = sender;
        this.epoch = epoch;
        this.sequence = sequence;
        this.term = term;
        this.command = command;
    }

    public String groupId() {
        return groupId;
    }

    public String sender() {
        return sender;
    }

    public long epoch() {
        return epoch;
    }

    public long sequence() {
        return sequence;
    }

    public long term() {
        return term;
    }

    public byte[] command() {
        return command;
    }
}
