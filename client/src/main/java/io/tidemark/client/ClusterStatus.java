package io.tidemark.client;

import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The status of a cluster's nodes, queried concurrently.
 *
 * @param nodes one report for each configured server, and for each other node that was queried
 * @param unheard the members without a response: they did not respond, or were not queried. {@link Member#client} has
 *     their address if the other nodes know it
 */
public record ClusterStatus(List<NodeReport> nodes, List<Member> unheard) {

    public ClusterStatus {
        nodes = List.copyOf(nodes);
        unheard = List.copyOf(unheard);
    }

    /** Returns the node that reports itself as leader; if several do, the one with the highest term. */
    public Optional<NodeStatusBody> leader() {
        return nodes.stream()
                .flatMap(node -> node.status().stream())
                .filter(status -> status.role().equals("LEADER"))
                .max(Comparator.comparingLong(NodeStatusBody::term));
    }
}
