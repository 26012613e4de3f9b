package io.tidemark.broker.simulation;

/** The cases in which a reset may be lost, repeated or misjudged without a report. {@link ResetOracle} counts them. */
enum ResetExemption {
    /** A reset was made at the broker, which has ended or changed its role before it had the time to send that to Tidemark. */
    TOOLS_RESET_UNSENT,
    /** A lite pull consumer has fetched the replay, and has committed one old offset for 20 s. The plan warns of that. */
    BLOCKED_LITE_PULL,
    /** A consumer has taken the reset on a slave or on an earlier process, and the broker gets an offset from before it. */
    OLD_COMMIT_AFTER_RESTART,
    /** A master serves its file's offsets without Tidemark, or has done so and ended. The next cannot tell where they come from. */
    RESTART_WITHOUT_TIDEMARK,
    /** A client handles a second request 220 for a queue. As on a stock broker, that can repeat what it has read since the first. */
    SECOND_REQUEST,
    /** A consumer has given up its queue within 30 s of a commit that Tidemark does not have. Its successor repeats messages. */
    EARLY_STOP,
    /** A lite pull consumer has kept its old offset for 20 s before its heartbeat. The broker says that it cannot tell. */
    LATE_HEARTBEAT,
    /** Two lite pull consumers have read a queue before its reset. The slower one's old commit looks like progress from the target. */
    TWO_READERS,
    /** A consumer has started on a slave before that knew of its master's last write. The slave then has no proof for its progress. */
    UNCONFIRMED_START,
    /** A job that chooses its offsets has read exactly up to a skip's target on a slave or another connection. That looks like a jump. */
    UNSEEN_READS_TO_TARGET,
    /** A job has read from a slave directly after its seek. The master reports that seek with the offset at which the job returns. */
    SLAVE_READS_AFTER_SEEK,
    /**
     * Two consumers have read a queue at once, and one has overwritten the other's offset, as on a stock broker. Only an actual violation is
     * counted, and {@link ResetSimulationTest} limits the count.
     */
    SHARED_QUEUE,
    /** Two masters have followed each other before either had copied the reset's offsets. The second says so in a notice. */
    DIVERGED
}
