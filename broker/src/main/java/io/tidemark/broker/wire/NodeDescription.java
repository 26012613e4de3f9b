package io.tidemark.broker.wire;

import java.net.ProtocolException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a node reports about itself in NODE_STATUS, which every release serves to every account, without a leader. */
final class NodeDescription {
    /** The oldest release whose nodes this jar uses. A test keeps it equal to the nodes' own constant. */
    static final String OLDEST_SUPPORTED = "0.8.0";

    private static final Pattern RELEASE = Pattern.compile("([0-9]{1,3})\\.([0-9]{1,3})\\.");

    private static final int NODE_STATUS = 11003;

    /** Occurs once for each member in a status. */
    private static final String MEMBER = "\"raft\":";

    final String clusterId;
    final String name;
    final boolean hasLeader;

    /** Whether its cluster has other members. */
    final boolean hasPeers;

    NodeDescription(String clusterId, String name, boolean hasLeader, boolean hasPeers) {
        this.clusterId = clusterId;
        this.name = name;
        this.hasLeader = hasLeader;
        this.hasPeers = hasPeers;
    }

    /** The name only lets a node tell its operator which broker it rejects. */
    static RequestFrame request(String brokerName) {
        return new RequestFrame(NODE_STATUS).field("bname", brokerName);
    }

    /** @throws RejectedException if the node is too old, or is starting and belongs to no cluster yet */
    static NodeDescription decode(Response response, String server) throws ProtocolException, RejectedException {
        if (rank(response.optionalText("version")) < rank(OLDEST_SUPPORTED)) {
            throw new RejectedException(
                    "UNSUPPORTED", server + ": " + Diagnosis.TOO_OLD.cause + ". " + Diagnosis.TOO_OLD.remedy);
        }
        String json = response.body().text(response.body().remaining());
        String clusterId = member(json, "clusterId");
        if (clusterId.isEmpty()) {
            throw new RejectedException("UNAVAILABLE", server + ": the node is starting, or has not joined a cluster");
        }
        return new NodeDescription(
                clusterId,
                member(json, "name"),
                !member(json, "leader").isEmpty(),
                json.indexOf(MEMBER) != json.lastIndexOf(MEMBER));
    }

    /** Returns a number that rises with each minor release; 0 without a version. */
    private static int rank(String version) {
        Matcher release = RELEASE.matcher(version);
        return release.lookingAt()
                ? 1_000 * Integer.parseInt(release.group(1)) + Integer.parseInt(release.group(2))
                : 0;
    }

    /** Returns the first string with this name. The node's own members precede the nested ones, and need no escapes. */
    private static String member(String json, String name) throws ProtocolException {
        Matcher value =
                Pattern.compile('"' + name + "\":\"([^\"\\p{Cntrl}]{0,255})\"").matcher(json);
        if (!value.find()) {
            throw FrameReader.malformed("the node's status has no " + name);
        }
        return value.group(1);
    }
}
