package io.tidemark.broker.host.progress;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;

/** A position of one of the broker's own groups in its offset table. Thread-safe. */
final class SystemOffset {
    private final BrokerOffsets offsets;
    private final MessageLog log;
    private final String topic;
    private final String row;
    private final int queueId;

    SystemOffset(BrokerOffsets offsets, MessageLog log, String topic, String group, int queueId) {
        this.offsets = offsets;
        this.log = log;
        this.topic = topic;
        this.row = RowNames.of(topic, group);
        this.queueId = queueId;
    }

    /** Returns the offset, or -1. */
    long get() {
        return Math.max(-1, Rows.offset(offsets.rows(), row, queueId));
    }

    void raiseTo(long offset) {
        if (offset > get()) {
            offsets.commit(row, queueId, offset);
        }
    }

    /** Returns this broker's offset for the next message of another broker, or -1 if the queue was shorter at the checkpoint. */
    long resumeAt(long next, long checkpoint) {
        if (next == 0) {
            // Asking the store about a queue would create it.
            return 0;
        }
        return log.contains(topic, queueId, next, checkpoint) ? log.resumeAt(topic, queueId, next, checkpoint) : -1;
    }
}
