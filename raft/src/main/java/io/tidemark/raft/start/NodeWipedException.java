package io.tidemark.raft.start;

/**
 * Thrown when a voter has lost its vote or its log. It must not vote again until it has been removed from the
 * configuration and has caught up as a learner.
 */
public final class NodeWipedException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception; {@code loss} describes what is missing, with its path. */
    public NodeWipedException(String nodeId, String clusterId, String loss) {
        super("node was wiped: nodeId=" + nodeId + " is a voter of clusterId=" + clusterId + ", but " + loss
                + ". It must not vote without its data. If the data is elsewhere, correct storePathRootDir;"
                + " a relative path depends on the working directory. Otherwise run: tidemark member replace " + nodeId
                + " --execute, and start the node when that command asks you to.");
    }
}
