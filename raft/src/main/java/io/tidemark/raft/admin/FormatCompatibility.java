package io.tidemark.raft.admin;

import io.tidemark.core.version.Releases;
import io.tidemark.raft.rpc.PeerStateReply;
import java.util.Optional;

/**
 * Decides whether a node can replicate this cluster's log.
 *
 * @param initialLevel the format level at which the cluster started
 */
public record FormatCompatibility(int initialLevel) {

    /** Returns why a node must not be added or promoted; empty if it may be. */
    Optional<AdminResult> rejection(String nodeId, PeerStateReply state) {
        if (!state.isSupported()) {
            return Optional.of(AdminResult.rejected("node=" + nodeId + " runs a release of Tidemark before "
                    + Releases.OLDEST_SUPPORTED + "; install the release that the other nodes run"));
        }
        // No log entry holds the initial level, so a node that did not record it when it joined would never reach it.
        if (state.formatLevel() < initialLevel) {
            return Optional.of(AdminResult.rejected("the data directory of node=" + nodeId
                    + " was created by a build that does not support format level " + initialLevel
                    + "; start the node with an empty data directory"));
        }
        return Optional.empty();
    }
}
