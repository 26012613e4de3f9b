package io.tidemark.broker.simulation;

/**
 * What stays the same during one simulation.
 *
 * @param restartsQueues whether RocketMQ is older than 4.9.4, and keeps the offsets of a deleted topic
 * @param transientPool whether accepted messages stay in the broker's memory for a while
 * @param copies whether slaves copy their master's offsets, which those of RocketMQ 5.5.0 do not
 * @param sameClusterName whether the other RocketMQ cluster also has the same {@code brokerClusterName}
 */
record Setup(
        Replication replication,
        int slaves,
        boolean copies,
        boolean strict,
        boolean restartsQueues,
        boolean transientPool,
        Nodes nodes,
        boolean sameClusterName,
        Bug bug) {

    static final Setup PLAIN = new Setup(Replication.NONE, 0, true, false, false, false, Nodes.CURRENT, true, Bug.NONE);

    /** The release of Tidemark's nodes until a script heals its faults. */
    enum Nodes {
        CURRENT,
        /** 0.8.0, below format level 5. */
        WITHOUT_LINEAGES
    }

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
        /** A save is known only once the plug-in has polled the file. */
        SAVE_NOT_ANNOUNCED,

        /** Offsets are sent while messages that they depend on are still in the broker's memory. */
        PUBLISHED_BEFORE_WRITTEN,
        /** Offsets are sent before the log is on disk. */
        PUBLISHED_BEFORE_FLUSHED,
        /** A service's cursor passes messages whose copies it has not written. */
        CURSOR_AHEAD_OF_WORK,
        /** A service begins before the master has loaded. */
        SERVICE_NOT_HELD,
        /** A reset made in Tidemark does not reach the table. */
        RESET_DROPPED,
        /** A reset made in Tidemark reaches the table with half its offset. */
        RESET_MISPLACED,
        /** Every member forecasts protection. */
        RISK_IGNORED,
        /** No notice reaches Tidemark. */
        NOTICE_LOST
    }

    /** Whether a controller replaces a master that loses power, so that the master need not flush its log. */
    boolean electsSlaves() {
        return replication == Replication.CONTROLLER && slaves > 0;
    }

    Setup with(Replication other) {
        return new Setup(other, 1, copies, strict, restartsQueues, transientPool, nodes, sameClusterName, bug);
    }

    Setup withoutCopies() {
        return new Setup(
                replication, slaves, false, strict, restartsQueues, transientPool, nodes, sameClusterName, bug);
    }
}
