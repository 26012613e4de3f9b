package io.tidemark.core.protocol.lag;

/** The health of a position. A group has the status of its worst position, unless it is failing. */
public enum GroupStatus {
    /**
     * The consumers keep up, or are catching up. If Tidemark does not know the queue's lag, {@code OK} only means that the offset has
     * moved in the last minute.
     *
     * <p>Nothing.
     */
    OK(1),
    /**
     * The consumers work, but more slowly than messages arrive. The queue's oldest unconsumed message arrived at least 30 s ago, and the
     * lag has grown over the last 30 to 60 s.
     *
     * <p>If the status persists, add consumers or consumer threads.
     */
    LAGGING(3),
    /**
     * The group's consumers seem to run, but a message has waited for 30 s and the queue's offset has not moved. A queue that only waits
     * for a free thread of a slow consumer is not {@code STALLED}. The cause {@code mixed-filters} also makes a group {@code STALLED}.
     * Behind a RocketMQ proxy, a stopped group can be shown as {@code STALLED} too.
     *
     * <p>Follow "TidemarkGroupStalled".
     */
    STALLED(6),
    /**
     * A message has waited for 30 s, and no consumer is reading the queue. Either no consumer is running, or the broker forbids the group
     * to read. After you start a consumer, the status can take 20 s to change.
     *
     * <p>Follow "TidemarkGroupStopped".
     */
    STOPPED(5),
    /**
     * The group is reading messages again. Its offset in a queue has moved back in the last 5 minutes, and is still below its earlier
     * value.
     *
     * <p>If you did not expect the offset to move back, find out what moved it with {@code tidemark offsets history --group GROUP}.
     */
    REWOUND(2),
    /**
     * The offset has not moved for a minute, and Tidemark knows of no waiting message. Either there is none, or Tidemark does not know the lag, or the
     * group no longer subscribes to the topic.
     *
     * <p>Nothing, unless {@code tidemark groups describe GROUP} shows one of the "causes of lag".
     */
    IDLE(0),
    /**
     * At least a quarter of the messages that the group gets are retries, or become dead letters.
     *
     * <p>Follow "TidemarkGroupFailing".
     */
    FAILING(4);

    private final int severity;

    GroupStatus(int severity) {
        this.severity = severity;
    }

    /** Returns the rank from 0 to 6, in the order IDLE, OK, REWOUND, LAGGING, FAILING, STOPPED, STALLED. */
    public int severity() {
        return severity;
    }
}
