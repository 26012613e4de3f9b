package io.tidemark.broker.wire;

import java.net.ProtocolException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a node reports about itself in NODE_STATUS, which every release serves to every account, without a leader. */
final class NodeIdentity {
    private static final int NODE_STATUS = 11003;

    /** Occurs once for each member in a status. */
    private static final String MEMBER = "\"raft\":";

    final String clusterId;
    final String name;
    final boolean hasLeader;

    /** Whether its cluster has other members. */
    final boolean hasPeers;

    NodeIdentity(String clusterId, String name, boolean hasLeader, boolean hasPeers) {
        this.clusterId = clusterId;
        this.name = name;
        this.hasLeader = hasLeader;
        this.hasPeers = hasPeers;
    }

    /** The name only lets a node tell its operator which broker it rejects. */
    static Request request(String brokerName) {
        return new Request(NODE_STATUS).field("bname", brokerName);
    }

    /** @throws RejectedException if the node is starting, and belongs to no cluster yet */
    static NodeIdentity decode(Response response, String server) throws ProtocolException, RejectedException {
        String json = response.body().text(response.body().remaining());
        String clusterId = member(json, "clusterId");
        if (clusterId.isEmpty()) {
            throw new RejectedException("UNAVAILABLE", server + ": the node is starting, or has not joined a cluster");
        }
        return new NodeIdentity(
                clusterId,
                member(json, "name"),
                !member(json, "leader").isEmpty(),
                json.indexOf(MEMBER) != json.lastIndexOf(MEMBER));
    }

    /** Returns the first string with this name. The node's own members precede the nested ones, and need no escapes. */
    private static String member(String json, String name) throws ProtocolException {
        Matcher value =
                Pattern.compile('"' + name + "\":\"([^\"\\p{Cntrl}]{0,255})\"").matcher(json);
        if (!value.find()) {
            throw ByteReader.malformed("the node's status has no " + name);
        }
        return value.group(1);
    }
}
