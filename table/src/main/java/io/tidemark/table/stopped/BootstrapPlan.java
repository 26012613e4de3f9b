package io.tidemark.table.stopped;

import java.util.List;

/**
 * The data from which a node would bootstrap a new cluster.
 *
 * @param node the node's name
 * @param directory the node's {@code storePathRootDir}
 * @param clusterId the id of the cluster that the offsets come from
 * @param index the index of the last log entry included in the offsets
 * @param term the term of that entry
 * @param timeMillis the timestamp of the newest included command, in milliseconds since the epoch
 * @param positions the number of positions
 * @param tableHash the hash of the table, 16 hex digits
 * @param otherVoters the Raft addresses of the earlier cluster's other voters, if known
 * @param standing the current state of the directory
 * @param objection why the bootstrap cannot proceed and what to do, or ""
 * @param finished whether an interrupted earlier bootstrap was completed before this one was planned
 * @param address the Raft address at which the node was last a member; its configured address if that is unknown
 */
public record BootstrapPlan(
        String node,
        String directory,
        String clusterId,
        long index,
        long term,
        long timeMillis,
        long positions,
        String tableHash,
        List<String> otherVoters,
        Standing standing,
        String objection,
        boolean finished,
        String address) {

    public BootstrapPlan {
        otherVoters = List.copyOf(otherVoters);
    }

    /** The state of a node's directory before a bootstrap. */
    public enum Standing {
        /** The directory has no cluster data. */
        EMPTY,
        /** The directory has a member's data, which would be kept under other names. */
        USED,
        /** The directory already has the result of this bootstrap. */
        FOUNDED
    }
}
