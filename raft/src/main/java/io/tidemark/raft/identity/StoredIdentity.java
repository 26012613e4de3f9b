package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/**
 * Which cluster and which node a data directory belongs to; never changes once it is written.
 *
 * @param clusterId the cluster's UUID
 * @param incarnation the directory's random name: a node that lost its directory comes back with another one
 * @param founders the nodes that founded the cluster; empty when this node joined one whose leader did not know them
 * @param replaced the ids of the clusters that this one took the place of, comma separated: it goes on with their
 *     offsets, and what is left of them must not serve any more
 * @param initialFormatLevel the format level of the cluster's table before its first log entry
 */
record StoredIdentity(
        String clusterId,
        String nodeId,
        String incarnation,
        SortedMap<String, Founder> founders,
        String replaced,
        int initialFormatLevel) {

    /** Whether this very directory took part in the founding, so that it may vote from the first day. */
    boolean isFounder() {
        return Founder.isListed(founders, nodeId, incarnation);
    }

    /** Whether a cluster is among those that were replaced. */
    static boolean isReplaced(String clusterId, String replaced) {
        return Arrays.asList(replaced.split(",", -1)).contains(clusterId);
    }

    /** The configuration with which a log without entries begins: the founders, or none for a node that joined. */
    List<Endpoint> initialVoters() {
        return isFounder() ? founders.values().stream().map(Founder::address).toList() : List.of();
    }
}
