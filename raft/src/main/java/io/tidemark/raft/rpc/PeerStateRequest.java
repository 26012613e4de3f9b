package io.tidemark.raft.rpc;

/** A request for the state of another node in the same group. */
public final class PeerStateRequest {

    private String groupId = "";

    /** For {@link MessageSerializer}. */
    PeerStateRequest() {}

    public PeerStateRequest(String groupId) {
        this.groupId = groupId;
    }

    public String groupId() {
        return groupId;
    }
}
