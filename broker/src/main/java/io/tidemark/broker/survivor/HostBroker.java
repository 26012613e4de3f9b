package io.tidemark.broker.survivor;

/** What {@link Survivors} needs of its broker. A <i>log position</i> is a byte offset in the commit log. Thread-safe. */
public interface HostBroker {
    long NONE = -1;

    /** Whether the broker is master. Called for each pull. */
    boolean isMaster();

    long logEnd();

    /**
     * Returns the log position at which the master's epoch begins, or the log's end without a controller. Called as soon as {@link
     * #isMaster} is true. An epoch can outlast a restart of its master.
     */
    long epochStart();

    /** Whether the master is known to continue the whole log of its last run, which had no survivors. Called by the thread that ticks. */
    boolean continuesCleanStop();

    /** Whether the queues list every message before a log position. */
    boolean isDispatched(long logPosition);

    /** Returns the offset after a queue's last message. */
    long queueEnd(GroupQueue position);

    /**
     * Returns the smaller of an offset and the end that its queue had at a log position. Returns the offset if that is unknown.
     *
     * @param logPosition {@link Long#MAX_VALUE} for the queue's current end
     */
    long clamp(GroupQueue position, long offset, long logPosition);

    /**
     * Returns the log position up to which a connected slave can serve pulls, or {@link #NONE}.
     *
     * @param startMax leaves out the slaves whose logs were longer than this when they connected
     */
    long slaveEnd(long startMax);

    /** Responds to the pulls that wait for messages, unless slaves serve pulls anyway. */
    void endLongPolls();

    /** Whether the broker's table has an offset for the position. */
    boolean hasOffset(GroupQueue position);

    /** Whether each consumer of the group reads all messages. */
    boolean isBroadcasting(String group);

    /** Whether an orderly consumer has locked the queue. */
    boolean isLocked(GroupQueue position);
}
