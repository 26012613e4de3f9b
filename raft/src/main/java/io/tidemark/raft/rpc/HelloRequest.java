package io.tidemark.raft.rpc;

/** A request for a peer's identity, cluster and voters. */
public final class HelloRequest {

    private String nodeId = "";
    private String incarnation = "";
    private String members = "";

    /** For {@link MessageSerializer}. */
    HelloRequest() {}

    /** Creates a request; {@code members} is the sender's configured member list, as "n1=host:port,n2=host:port". */
    public HelloRequest(String nodeId, String incarnation, String members) {
        this.nodeId = nodeId;
        this.incarnation = incarnation;
        this.members = members;
    }

    public String nodeId() {
        return nodeId;
    }

    public String incarnation() {
        return incarnation;
    }

    public String members() {
        return members;
    }
}
