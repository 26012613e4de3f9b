package io.tidemark.raft.rpc;

import io.tidemark.core.offset.FormatLevel;

/** Who a node is, how far it is, and where its clients reach it. */
public final class PeerStateReply {

    private String groupId = "";
    private String nodeId = "";
    private String raftAddress = "";
    private String clientAddress = "";
    private long appliedIndex;

    /** Whether it lacks an election timer. Earlier builds know the field by this name, and tell no more by it. */
    private boolean startedAsLearner;

    private String role = "";
    private long term;
    private String troubles = "";

    /** The first release does not send this field. */
    private int formatLevelMax = FormatLevel.OLDEST;

    /** For {@link MessageSerializer}. */
    PeerStateReply() {}

    /**
     * @param groupId the group it belongs to, whichever was asked for
     * @param nodeId its name
     * @param raftAddress how it names its own Raft's address, host:port
     * @param clientAddress host:port
     * @param appliedIndex the last index that it applied, of any kind of entry
     * @param lacksElectionTimer whether it will not stand for election before a term begins in which it is a voter
     * @param role what it does in its cluster
     * @param term the term it last heard of through a leader
     * @param troubles what of it needs a person's eye, a line each
     * @param formatLevelMax the highest format level that its build supports
     */
    public PeerStateReply(
            String groupId,
            String nodeId,
            String raftAddress,
            String clientAddress,
            long appliedIndex,
            boolean lacksElectionTimer,
            String role,
            long term,
            String troubles,
            int formatLevelMax) {
        this.groupId = groupId;
        this.nodeId = nodeId;
        this.raftAddress = raftAddress;
        this.clientAddress = clientAddress;
        this.appliedIndex = appliedIndex;
        this.startedAsLearner = lacksElectionTimer;
        this.role = role;
        this.term = term;
        this.troubles = troubles;
        this.formatLevelMax = formatLevelMax;
    }

    public String groupId() {
        return groupId;
    }

    public String nodeId() {
        return nodeId;
    }

    public String raftAddress() {
        return raftAddress;
    }

    public String clientAddress() {
        return clientAddress;
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    public boolean lacksElectionTimer() {
        return startedAsLearner;
    }

    public String role() {
        return role;
    }

    public long term() {
        return term;
    }

    public String troubles() {
        return troubles;
    }

    public int formatLevelMax() {
        return formatLevelMax;
    }
}
