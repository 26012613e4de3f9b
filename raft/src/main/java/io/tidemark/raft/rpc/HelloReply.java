package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import java.util.ArrayList;
import java.util.List;

/** A node's identity, in response to a hello request. Fields that do not apply are empty. */
public final class HelloReply {

    /** The node has no cluster, is not bootstrapping one, and is looking for one to join. */
    public static final int WAITING = 0;
    /** The node has no cluster and is ready to bootstrap one with the requesting node. */
    public static final int FREE = 1;
    /** The node belongs to a cluster. */
    public static final int FORMED = 2;
    /** The node is ready to bootstrap, but its member list differs from the requesting node's. */
    public static final int WRONG = 3;

    private int kind;
    private String nodeId = "";
    private String incarnation = "";
    private String members = "";
    private String clusterId = "";
    private String founders = "";
    private String replaced = "";
    private boolean leading;
    private String voters = "";
    private String learners = "";
    private String known = "";

    private int formatLevel = FormatLevel.OLDEST;

    private boolean formRequested;

    /** For {@link MessageSerializer}. */
    HelloReply() {}

    private HelloReply(int kind, String nodeId, String incarnation, String members, int formatLevel) {
        this.kind = kind;
        this.nodeId = nodeId;
        this.incarnation = incarnation;
        this.members = members;
        this.formatLevel = formatLevel;
    }

    /** Returns the response of a node without a cluster. */
    public static HelloReply unformed(int kind, String nodeId, String incarnation, String members) {
        return new HelloReply(kind, nodeId, incarnation, members, FormatLevel.NEWEST);
    }

    /**
     * Returns the response of a node that belongs to a cluster.
     *
     * @param founders the nodes that bootstrapped it, each as "n1=incarnation@host:port", comma separated; empty if
     *     unknown
     * @param replaced the ids of the clusters that it replaced, comma separated
     * @param formatLevel the format level at which the cluster started
     */
    public static HelloReply formed(
            String nodeId, String incarnation, String clusterId, String founders, String replaced, int formatLevel) {
        HelloReply reply = new HelloReply(FORMED, nodeId, incarnation, "", formatLevel);
        reply.clusterId = clusterId;
        reply.founders = founders;
        reply.replaced = replaced;
        return reply;
    }

    /**
     * Returns a copy for the leader, with the committed configuration.
     *
     * @param voters raft addresses, comma separated
     * @param learners raft addresses, comma separated
     */
    public HelloReply leading(String voters, String learners) {
        HelloReply reply = formed(nodeId, incarnation, clusterId, founders, replaced, formatLevel);
        reply.leading = true;
        reply.voters = voters;
        reply.learners = learners;
        return reply;
    }

    /**
     * Returns a copy for a node that is not the leader, with the members that it knows.
     *
     * @param addresses raft addresses, comma separated
     */
    public HelloReply knowing(String addresses) {
        HelloReply reply = formed(nodeId, incarnation, clusterId, founders, replaced, formatLevel);
        reply.known = addresses;
        return reply;
    }

    /** Returns a copy for a node without a cluster at which an operator is requesting a bootstrap. */
    public HelloReply requestingForm() {
        HelloReply reply = unformed(kind, nodeId, incarnation, members);
        reply.formRequested = true;
        return reply;
    }

    /** Whether an operator is requesting a bootstrap at the node. */
    public boolean formRequested() {
        return formRequested;
    }

    public int kind() {
        return kind;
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

    public String clusterId() {
        return clusterId;
    }

    public String founders() {
        return founders;
    }

    /** Returns the ids of the clusters that the node's cluster replaced, comma separated. */
    public String replaced() {
        return replaced;
    }

    /** Returns the format level at which the node's cluster started or, without a cluster, the highest that it supports. */
    public int formatLevel() {
        return formatLevel;
    }

    /** Whether the node is its cluster's leader, which makes its member list authoritative. */
    public boolean leading() {
        return leading;
    }

    /** Returns the member addresses that the node knows. Skips addresses that cannot be parsed. */
    public List<Endpoint> addresses() {
        List<Endpoint> addresses = new ArrayList<>();
        for (String address : String.join(",", voters, learners, known).split(",", -1)) {
            PeerId peer = new PeerId();
            if (peer.parse(address)) {
                addresses.add(peer.getEndpoint());
            }
        }
        return addresses;
    }

    public String voters() {
        return voters;
    }

    public String learners() {
        return learners;
    }
}
