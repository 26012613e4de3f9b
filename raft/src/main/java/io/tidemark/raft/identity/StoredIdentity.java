package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/**
 * The cluster and node that a data directory belongs to. Never changes once it is written.
 *
 * @param clusterId the cluster's UUID
 * @param incarnation the directory's random id; a node that loses its directory gets a new one
 * @param bootstrapMembers the nodes that bootstrapped the cluster; empty if this node joined and the leader did not know them
 * @param replaced the ids of the clusters that this one replaced, comma separated; their remaining nodes must not serve
 * @param initialFormatLevel the format level of the cluster's table before its first log entry
 */
record StoredIdentity(
        String clusterId,
        String nodeId,
        String incarnation,
        SortedMap<String, BootstrapMember> bootstrapMembers,
        String replaced,
        int initialFormatLevel) {

    /** Whether this directory took part in the bootstrap, and is therefore one of the initial voters. */
    boolean isBootstrapMember() {
        return BootstrapMember.isListed(bootstrapMembers, nodeId, incarnation);
    }

    /** Whether a cluster is among those that were replaced. */
    static boolean isReplaced(String clusterId, String replaced) {
        return Arrays.asList(replaced.split(",", -1)).contains(clusterId);
    }

    /** Returns the initial configuration for an empty log: the bootstrap members, or none for a node that joined. */
    List<Endpoint> initialVoters() {
        return isBootstrapMember()
                ? bootstrapMembers.values().stream()
                        .map(BootstrapMember::address)
                        .toList()
                : List.of();
    }
}
