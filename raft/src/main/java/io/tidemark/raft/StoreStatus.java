package io.tidemark.raft;

import io.tidemark.table.TableSummary;
import java.util.List;

/**
 * A node's view of itself and its cluster.
 *
 * @param clusterId the cluster's UUID, or "" before the node belongs to a cluster
 * @param leaderId the leader's node id, or "" if no leader is known
 * @param leaderClientAddress the leader's client address, host:port, or "" if it is unknown
 * @param term the Raft term of the last known leader
 * @param members the current configuration, voters first
 * @param troubles the active warnings, one line each
 */
public record StoreStatus(
        String nodeId,
        String clusterId,
        Role role,
        String leaderId,
        String leaderClientAddress,
        long term,
        TableSummary table,
        List<Member> members,
        List<String> troubles) {

    /** A node's current Raft role. */
    public enum Role {
        LEADER,
        FOLLOWER,
        LEARNER,
        CANDIDATE
    }

    /**
     * One member of the configuration.
     *
     * @param nodeId its name, or its Raft address while the name is unknown
     * @param raftAddress host:port
     * @param clientAddress its client address, host:port, or "" while that is unknown
     */
    public record Member(String nodeId, String raftAddress, boolean voter, String clientAddress) {}
}
