package io.tidemark.broker.sync.port;

import org.jspecify.annotations.Nullable;

/** The broker's commit log and its queues. A <i>log position</i> is a byte offset in the commit log. */
public interface MessageLog {
    /** The result of {@link #digest} for bytes that the log lacks. */
    long NONE = -1;

    /** Returns the log position after the last readable message. */
    long end();

    /** Returns the log position after the last accepted message, which may still be in the memory of this process. */
    long writtenEnd();

    /** Returns for how long a DLedger member has not heard from another member as its leader. Returns 0 if that is unknown. */
    default long leaderlessMillis() {
        return 0;
    }

    /** Whether the {@link #end} is what a majority has, as with DLedger. An election can move it forward, and every later master has it. */
    default boolean isCommittedByMajority() {
        return false;
    }

    /** Whether a replica follows the log at the moment. */
    boolean hasReplica();

    /** Whether a replica follows the log that a controller would elect if this master failed. */
    boolean hasSuccessor();

    /** Returns the log position up to which a replica has the log, or had it when it was last connected. */
    long replicatedEnd();

    /** Makes a log that replicates on a timer send its new messages now. Does not block. */
    default void replicate() {}

    /** Whether the log up to a position is on disk. May flush the log, so it can block on the disk. */
    boolean isFlushed(long position);

    /** Returns how long offsets may wait so that {@link #isFlushed} forces fewer flushes; 0 if it never forces one. */
    int flushIntervalMillis();

    /** Whether the queues list every message before a log position. */
    boolean isDispatched(long position);

    /** Returns a digest of the last bytes before a position above 0, or {@link #NONE} if the log lacks those bytes. */
    long digest(long position);

    /** Whether the broker has a topic, with or without messages. */
    default boolean hasTopic(String topic) {
        return true;
    }

    /** Returns the offset of a queue's oldest message. */
    long start(String topic, int queueId);

    /** Counts the messages that a consumer gets again if it starts from an old offset, or without one at the oldest message. */
    default long repeats(String topic, int queueId, @Nullable Long old, long current) {
        long from = old == null ? 0 : old;
        return current <= from ? 0 : Math.max(0, current - Math.max(from, start(topic, queueId)));
    }

    /** Whether a queue had all messages before an offset when the log ended at {@code logEnd}. */
    boolean contains(String topic, int queueId, long offset, long logEnd);

    /**
     * Returns the smaller of an offset and the end that its queue had when the log ended at {@code logEnd}.
     *
     * @param logEnd a log position; {@link Long#MAX_VALUE} for the queue's current end
     */
    long clamp(String topic, int queueId, long offset, long logEnd);

    /**
     * As {@link #clamp}, for an offset that a consumer may have committed on another broker. If this broker's queue has lost
     * entries before that offset, the result is lower by their number.
     */
    long resumeAt(String topic, int queueId, long offset, long logEnd);

    /** Whether the broker itself moves a consumer from this offset to 0, as before 4.9.4 if it is beyond the queue's end. */
    boolean restartsQueue(String topic, int queueId, long offset);
}
