package io.tidemark.broker.simulation;

/**
 * What stays the same during one simulation of running consumers.
 *
 * @param otherPauses for how many other topics and brokers a Java client pauses before it handles request 220
 */
record ResetSetup(Setup.Replication replication, Release release, RunningConsumer.Kind kind, int otherPauses, Bug bug) {
    /** RocketMQ's ways to deliver a reset. */
    enum Release {
        SERVER_SIDE,
        /** RocketMQ 5 without {@code useServerSideResetOffset}. */
        CLIENT_SIDE,
        /** Its client also waits 10 s before it follows a redirected pull. */
        V4_9
    }

    /** A defect that the model injects by misleading the plug-in. */
    enum Bug {
        NONE,
        /** A commit that arrives before the load counts as progress from the reset. */
        EARLY_COMMIT_COUNTS,
        /** A slave does not release a reset that its consumers have taken. */
        SLAVE_KEEPS_HOLD,
        /** An application that seeks passes for one that follows its group. */
        SEEK_UNSEEN,
        /** A Java client gets no time for its pauses. */
        PAUSES_UNKNOWN,
        /** A lite pull consumer's old commit counts as the end of its replay. */
        OLD_COMMIT_COUNTS
    }

    /** Returns a kind of consumer, or a push consumer if the release lacks that kind. */
    RunningConsumer.Kind supported(RunningConsumer.Kind wanted) {
        return wanted.pops() && release == Release.V4_9 ? RunningConsumer.Kind.PUSH : wanted;
    }

    ResetSetup with(Bug other) {
        return new ResetSetup(replication, release, kind, otherPauses, other);
    }
}
