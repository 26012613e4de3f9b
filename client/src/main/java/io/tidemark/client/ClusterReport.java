package io.tidemark.client;

import java.util.Map;

/**
 * The status of a cluster's nodes, and the versions that they run.
 *
 * @param status the status of the configured servers and of all members that they name
 * @param versions each node's version, by {@link NodeReport#address}. Nodes that did not respond are absent, and so are
 *     nodes of the first release, which report no version
 */
public record ClusterReport(ClusterStatus status, Map<ServerAddress, String> versions) {

    public ClusterReport {
        versions = Map.copyOf(versions);
    }
}
