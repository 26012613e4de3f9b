package io.tidemark.raft.start;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The facts of a condition on which an operator must act. The process that runs the store words them; see {@link Troubles}. */
public sealed interface Trouble {

    /** The log's disk has less free space than its reserve. */
    record LogDiskFull(Path directory, long reserveBytes) implements Trouble {}

    /** The log's disk is close to its reserve. */
    record LogDiskFilling(Path directory, long reserveBytes, long freeBytes) implements Trouble {}

    /** A write to the log does not end. */
    record LogStalled(Path directory) implements Trouble {}

    /** These members are behind this leader, and have applied nothing for that many seconds. */
    record FollowersStalled(List<String> nodeIds, int seconds) implements Trouble {}

    /** The published file is not replaced within its interval and the tolerance. */
    record LateFile(Path file, Duration interval, Duration tolerance) implements Trouble {}

    /**
     * This node's clock differs from the other members'.
     *
     * @param aheadMillis negative if it is behind
     * @param outvoted whether enough other clocks are known that the node uses their time
     */
    record WrongClock(long aheadMillis, boolean outvoted) implements Trouble {}

    /** A member runs a release beside which this build cannot run. */
    record OldPeer(String nodeId) implements Trouble {}

    /** This node's name resolves to a loopback address, which these members on other hosts cannot reach. */
    record LoopbackName(String host, String address, List<String> remoteNodeIds) implements Trouble {}

    /** These nodes of the settings lead other clusters. */
    record Split(List<String> nodeIds) implements Trouble {}

    /**
     * This node's Raft address is not that of a member.
     *
     * @param byLeader whether the leader says so; otherwise no leader responds, and the node's own configuration says so
     * @param keptAddress whether the node is known to have been a member at this address
     * @param formerAddress its previous address if the configuration still lists that, or ""
     * @param configuration the addresses in its latest configuration
     */
    record NoMember(
            String nodeId,
            String address,
            boolean byLeader,
            boolean keptAddress,
            String formerAddress,
            List<String> configuration)
            implements Trouble {}

    /** This node's data directory is empty, it has found no cluster, and no operator has requested one. */
    record NoCluster() implements Trouble {}

    /**
     * A starting node needs its cluster's leader, and the nodes that respond have none.
     *
     * @param why why it needs the leader
     * @param responses what the other nodes reported
     */
    record NoLeader(String why, String responses) implements Trouble {}

    /**
     * This node is a voter, but has lost its data.
     *
     * @param loss what is missing or corrupt
     */
    record VoterWithoutData(String nodeId, String clusterId, String loss) implements Trouble {}
}
