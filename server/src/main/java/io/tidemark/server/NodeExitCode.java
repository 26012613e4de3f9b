package io.tidemark.server;

/** The exit codes of a node, for its supervisor. The JVM itself exits with code 3 when it is out of memory. */
enum NodeExitCode {
    /**
     * The node was told to stop, and shut down cleanly.
     *
     * <p>Nothing.
     */
    ORDERED_STOP(0),
    /**
     * The node had an unexpected error.
     *
     * <p>If the node keeps exiting, report the error in {@code tidemark.log} as a bug.
     */
    UNEXPECTED(1),
    /**
     * The node's command line or one of its settings is wrong.
     *
     * <p>Correct the option or setting that the node's error message names, and start the node.
     */
    BAD_SETTINGS(2),
    /**
     * The data directory is corrupt, belongs to another node or cluster, or was written by a newer release. Or another node runs a
     * release before 0.8.0.
     *
     * <p>Follow the instructions in {@code tidemark.log}. If the data is corrupt, replace the node. See "Lost or corrupt data".
     */
    DATA_REFUSED(4),
    /**
     * The node has lost its data.
     *
     * <p>Replace the node. See "Lost or corrupt data".
     */
    WIPED(5),
    /**
     * An error has stopped the node from exchanging writes with the other nodes. The node exits, because only a restart lets it recover.
     *
     * <p>If the node keeps exiting, check its disk, and read the errors in {@code tidemark.log}.
     */
    REPLICATION_FAULT(6),
    /**
     * The node lacks a resource. For example, another process uses the node's port or data directory. The node also exits with code 7 if
     * its disk is full or not writable, or if the limit on open files is too low.
     *
     * <p>Fix the problem that the node's error message names.
     */
    RESOURCE_MISSING(7);

    private final int code;

    NodeExitCode(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }
}
