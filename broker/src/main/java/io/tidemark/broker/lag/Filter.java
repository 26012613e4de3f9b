package io.tidemark.broker.lag;

/** The filter of a group's subscription to one topic. Only the thread {@code tidemark-report} calls these methods. */
public interface Filter {
    /** A subscription to all messages. */
    Filter ALL = (queueId, from, to) -> from;

    /**
     * Returns the first offset from {@code from} to before {@code to} whose message may match, or {@code to} if there is
     * none. May read from the disk.
     */
    long firstMatch(int queueId, long from, long to);

    /** Returns the number of messages that one call should compare. */
    default int messagesMax() {
        return 50_000;
    }
}
