package io.tidemark.raft.start;

import java.nio.file.Path;

/** Thrown when the data directory and the configured peers belong to different clusters. */
public final class ForeignClusterException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    public ForeignClusterException(
            Path identityFile, String ownClusterId, String peer, String peerClusterId, Relation relation) {
        super("foreign cluster: file=" + identityFile + " has clusterId=" + ownClusterId + ", but peer=" + peer
                + " belongs to clusterId=" + peerClusterId + relation.advice);
    }

    /** How the peer's cluster relates to the directory's cluster. */
    public enum Relation {
        /** The clusters have no known relation. */
        UNRELATED(". Correct the peers in the settings, or give this node its own directory."),

        /** Both clusters were created to replace the same one. */
        SIBLING(". A restore or recovery must run on only one node. Choose the cluster to keep. Stop each other"
                + " node, move its data directory away, start it again, and run 'tidemark member add' for it."),

        /** The peer's cluster replaced the directory's cluster, by a restore or a recovery. */
        SUCCESSOR(", which replaced this node's cluster. This node's data is out of date. Move its data directory"
                + " away, start it again with an empty one, and run tidemark member add for it."),

        /** The directory's cluster was created to replace the peer's cluster, but that cluster still has a leader. */
        LIVING_PREDECESSOR(" and is its leader. This node's cluster was created to replace that cluster, but a"
                + " majority of that cluster is still running. Decide which cluster to keep, stop all nodes"
                + " of the other, and move their data directories away.");

        private final String advice;

        Relation(String advice) {
            this.advice = advice;
        }
    }
}
