package io.tidemark.broker.wire;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * The requests of one broker name. Calls block, and only one thread may make them.
 *
 * <p>An error response is a {@link RejectedException}. After any other {@link IOException}, and after the kind
 * {@code OUTCOME_UNKNOWN}, a write may or may not have been applied.
 */
public interface Tidemark extends Closeable {
    /** Returns the id of the cluster in use, without a request. A restore changes it. */
    String clusterId();

    /** Reads the broker's claim. */
    MasterClaim describeClaim() throws IOException;

    /** Replaces the claim if its token is {@code previousToken} and its epoch is at most {@code epoch}. */
    void claim(long previousToken, long epoch, String owner, long session, boolean acting) throws IOException;

    /** Writes as the broker's master, and returns the positions that were left out. */
    List<RejectedOffset> write(Write write) throws IOException;

    /**
     * Whether the node has confirmed that the last {@link #write} crossed no unseen change, and so lost no row. A node does that only
     * for a {@link Write.Awaited}, and a follower or a node of 0.8.0 may not do it at all.
     */
    boolean isLastWriteConfirmed();

    /** Moves positions forward unless the master has written since {@code sequence}, and returns those left out. */
    List<RejectedOffset> advance(long token, long sequence, List<Row> rows) throws IOException;

    /** Reads the page of rows that follows the key {@code after}, or the first page if it is empty. */
    RowPage list(String after) throws IOException;

    /** Reads one row. The page is empty if the row does not exist. */
    RowPage row(String key) throws IOException;

    /** Reads the unseen changes with a revision above {@code since}, waiting up to {@code waitMillis} for one. */
    RowPage watch(long since, int waitMillis) throws IOException;

    /**
     * Reads all changes with a revision above {@code since}, waiting up to {@code waitMillis} for one.
     */
    FeedPage follow(long since, int waitMillis) throws IOException;

    /**
     * Stores a notice for operators with the broker's claim, whichever process holds it.
     *
     * @param informational whether to record it only in the history
     */
    void note(String kind, String text, boolean informational) throws IOException;

    /** Reports the broker's queues as its master. Writes nothing to Tidemark's log. */
    void report(long token, long sequence, QueueReport report) throws IOException;

    /**
     * Returns the pause that the last write or {@link #follow} was asked to make, in milliseconds; 0 for none. Between writes that
     * may wait, it counts from start to start.
     */
    default long pauseMillis() {
        return 0;
    }

    /** Aborts the call in flight and makes all later calls fail. Thread-safe. */
    @Override
    void close();
}
