package io.tidemark.broker.simulation;

/**
 * What stays the same during one simulation.
 *
 * @param restartsQueues whether RocketMQ is older than 4.9.4, and keeps the offsets of a deleted topic
 * @param transientPool whether accepted messages stay in the broker's memory for a while
 * @param releasedNodes whether Tidemark is at a format level without lineages
 * @param sameClusterName whether the other RocketMQ cluster also has the same {@code brokerClusterName}
 */
record Setup(
        Replication replication,
        boolean strict,
        boolean restartsQueues,
        boolean transientPool,
        boolean releasedNodes,
        boolean sameClusterName,
        Bug bug) {

    static final Setup PLAIN = new Setup(Replication.NONE, false, false, false, false, true, Bug.NONE);

    enum Replication {
        NONE,
        /** An operator promotes the slave by restarting it. */
        MANUAL,
        /** As MANUAL, and the slave acts as master while the master is down. */
        ACTING,
        /** A running slave is promoted, with a new epoch. */
        CONTROLLER
    }

    /** A defect that the model injects by misleading the plug-in, to show that the simulation would find it. */
    enum Bug {
        NONE,
        /** No proof: every log that is long enough counts as the same. */
        LOG_NOT_COMPARED,
        /** A clamp is a commit: lowered offsets are written to the table. */
        CLAMP_SAVED,
        /** Order by the wall clock: all branches have one id, so that marks are compared across them. */
        MARKS_COMPARED_ACROSS_BRANCHES,
        /** The operator's hand loses: all offset files have one digest. */
        REPLACED_FILE_IGNORED,
        /** The same for the files of delay offsets. */
        REPLACED_DELAY_FILE_IGNORED,
        /** Offsets are sent while messages that they depend on are still in the broker's memory. */
        PUBLISHED_BEFORE_WRITTEN,
        /** Offsets are sent before the log is on disk. */
        PUBLISHED_BEFORE_FLUSHED
    }

    Setup with(Replication other) {
        return new Setup(other, strict, restartsQueues, transientPool, releasedNodes, sameClusterName, bug);
    }
}
