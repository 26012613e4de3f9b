package io.tidemark.broker.sync.forecast;

import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.table.RowNames;
import org.jspecify.annotations.Nullable;

/** Counts the messages that a consumer gets again if it starts from an old offset. */
public final class Repeats {
    private Repeats() {}

    /**
     * Counts them for one position.
     *
     * @param old null if the broker has no offset; the consumer is then taken to start at the oldest message */
    public static long between(MessageLog log, String row, int queueId, @Nullable Long old, long current) {
        long from = old == null ? 0 : old;
        return current <= from ? 0 : Math.max(0, current - Math.max(from, log.start(RowNames.topic(row), queueId)));
    }
}
