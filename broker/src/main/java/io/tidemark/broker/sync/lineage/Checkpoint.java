package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.port.MessageLog;

/** Names a prefix of a message log by its content. Replicas have the same bytes, and other logs have others. */
public final class Checkpoint {
    /** The log position at which the prefix ends. */
    public final long position;
    /** See {@link MessageLog#digest}; 0 for the empty prefix. */
    final long digest;

    public Checkpoint(long position, long digest) {
        this.position = position;
        this.digest = digest;
    }

    public static Checkpoint of(MessageLog log, long position) {
        return new Checkpoint(position, position == 0 ? 0 : log.digest(position));
    }

    /** Whether the log from which this checkpoint was taken has since been truncated before it. */
    public boolean isLostFrom(MessageLog log) {
        return of(log, position).digest != digest;
    }

    /** Whether a log starts with this prefix. The empty prefix proves nothing, so it is in no log that had messages at {@code logEnd}. */
    public boolean isIn(MessageLog log, long logEnd) {
        return position == 0 ? logEnd == 0 : digest != MessageLog.NONE && log.digest(position) == digest;
    }
}
