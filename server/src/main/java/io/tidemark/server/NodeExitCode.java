package io.tidemark.server;

/** The exit codes of a node, for its supervisor. The JVM itself exits with code 3 when it is out of memory. */
enum NodeExitCode {
    /** The node received SIGTERM or SIGINT and shut down cleanly. */
    ORDERED_STOP(0),
    /** An unexpected error; see the log. */
    UNEXPECTED(1),
    /** The command line or the settings are wrong; a restart does not help. */
    BAD_SETTINGS(2),
    /**
     * The data directory is corrupt, is unreadable, belongs to another node or cluster, or holds entries from a newer
     * version; a restart does not help.
     */
    DATA_REFUSED(4),
    /** The node lost its data and may not vote; {@code member replace} brings it back. */
    WIPED(5),
    /** Replication failed and this process cannot recover; a restart helps. */
    REPLICATION_FAULT(6),
    /**
     * An address or the data directory is in use, the data disk is full or not writable, or the file descriptor limit
     * allows no clients; a restart helps once the cause is fixed.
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
