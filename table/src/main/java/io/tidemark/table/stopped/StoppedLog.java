package io.tidemark.table.stopped;

import java.io.IOException;

/**
 * Reads the Raft log of a stopped node without modifying its directories. The {@code raft} module provides the only
 * implementation. The command line does not depend on JRaft or RocksDB, and finds it with
 * {@link java.util.ServiceLoader} when a node's class path is added to its own.
 */
public interface StoppedLog {

    /**
     * Reads entries in index order. Corruption is reported as an entry with a problem, and reading continues with the
     * next readable entry.
     *
     * @param directory the node's {@code storePathRootDir}
     * @param logPath the parent of the node's {@code log} directory, or "" if the log is inside {@code directory}
     * @param from the first index to read
     * @param to the last index to read
     * @throws IOException if the log is missing, unreadable or in use by a running node; the message gives the remedy
     */
    void read(String directory, String logPath, long from, long to, Visitor visitor) throws IOException;

    /** Callback for log entries. */
    @FunctionalInterface
    interface Visitor {

        /** Receives an entry and returns whether to continue. */
        boolean entry(LoggedEntry entry) throws IOException;
    }
}
