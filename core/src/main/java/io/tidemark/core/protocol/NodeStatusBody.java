package io.tidemark.core.protocol;

import java.util.List;
import java.util.Objects;

/**
 * The JSON body of a response to {@link RequestCode#NODE_STATUS}: a node's view of itself and its cluster. Decoders
 * skip unknown members.
 *
 * @param name the node's name
 * @param role {@code LEADER}, {@code FOLLOWER}, {@code LEARNER} or {@code CANDIDATE}
 * @param client the node's client address, as host:port
 * @param term the latest Raft term that the node learned from a leader
 * @param applied the last log index applied to the table
 * @param tableHash the hash of its table, 16 hex digits
 * @param clusterId the cluster's UUID, or "" before the node belongs to one
 * @param brokerName the name of the default broker, which positions store as ""
 * @param leader the leader's name, or "" when none is known
 * @param leaderClient the leader's client address, or "" if it is unknown
 * @param positions how many positions its table holds
 * @param members the current Raft configuration
 * @param trouble active warnings, one line each; empty if there are none
 */
public record NodeStatusBody(
        String name,
        String role,
        String client,
        long term,
        long applied,
        String tableHash,
        String clusterId,
        String brokerName,
        String leader,
        String leaderClient,
        long positions,
        List<Member> members,
        List<String> trouble) {

    public NodeStatusBody {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(client, "client");
        Objects.requireNonNull(tableHash, "tableHash");
        Objects.requireNonNull(clusterId, "clusterId");
        Objects.requireNonNull(brokerName, "brokerName");
        Objects.requireNonNull(leader, "leader");
        Objects.requireNonNull(leaderClient, "leaderClient");
        members = List.copyOf(members);
        trouble = List.copyOf(trouble);
    }

    /**
     * One member of the configuration.
     *
     * @param raft the member's Raft address, as host:port
     * @param client the member's client address, as host:port, or "" if the responding node has not learned it yet
     */
    public record Member(String name, String raft, String client, boolean voter) {

        public Member {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(raft, "raft");
            Objects.requireNonNull(client, "client");
        }
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static NodeStatusBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, NodeStatusBody.class, "not a node status");
    }
}
