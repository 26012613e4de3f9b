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
        /**
         * The node puts all writes in order, and sends them to the other nodes. A cluster has one leader.
         *
         * <p>Nothing.
         */
        LEADER,
        /**
         * The node copies the leader's writes, and votes in elections.
         *
         * <p>Nothing, as long as another node is {@code LEADER} and this node has no warning.
         */
        FOLLOWER,
        /**
         * The node is a new member that copies the leader's writes, but does not vote or count towards the majority.
         *
         * <p>Once the node has caught up with the leader, let it vote with {@code tidemark member promote NODE --execute}.
         */
        LEARNER,
        /**
         * The node knows of no leader. The node is starting, is waiting for the other nodes, or is taking part in an election.
         *
         * <p>If the node stays {@code CANDIDATE}, read its warning in the column {@code trouble}. If no node is {@code LEADER}, follow
         * "TidemarkNoLeader".
         */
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
