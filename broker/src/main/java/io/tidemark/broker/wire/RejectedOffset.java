package io.tidemark.broker.wire;

/** A position or row that Tidemark left out of an otherwise successful write. */
public final class RejectedOffset {
    /** The row's key, {@code topic@group}. */
    public final String row;

    /** The queue id, or -1 for the whole row. */
    public final int queueId;

    /** The node's explanation. */
    public final String reason;

    public RejectedOffset(String row, int queueId, String reason) {
        this.row = row;
        this.queueId = queueId;
        this.reason = reason;
    }
}
