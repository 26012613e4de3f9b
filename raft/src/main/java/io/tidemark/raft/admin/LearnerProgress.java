package io.tidemark.raft.admin;

/**
 * A learner's progress as the leader sees it, which decides whether the learner can be promoted.
 *
 * <p>A node votes only for candidates in its own configuration (JRaft's {@code NodeImpl.handlePreVoteRequest}). A
 * learner that has not received the configuration that includes it cannot vote at all. As a voter it would raise the
 * quorum without contributing to it, so one more failure would stop the cluster with two of three nodes running.
 * JRaft's catch-up margin of 1000 entries does not prevent this if the log is shorter than that.
 *
 * @param applied the learner's applied index
 * @param configuration the index of the current configuration
 * @param committed the leader's commit index
 */
record LearnerProgress(long applied, long configuration, long committed) {

    /** The maximum lag of a learner that counts as caught up. The remaining entries take milliseconds. */
    static final long CAUGHT_UP_ENTRIES = 1000;

    boolean isCaughtUp() {
        return applied >= configuration && behind() <= CAUGHT_UP_ENTRIES;
    }

    /** Returns the lag in entries. */
    long behind() {
        return committed - applied;
    }
}
