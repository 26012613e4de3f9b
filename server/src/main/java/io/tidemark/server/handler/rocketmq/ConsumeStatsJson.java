package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.OffsetRow;
import io.tidemark.core.offset.RowKey;
import io.tidemark.server.request.BrokerNames;
import java.util.Map;

/**
 * Writes RocketMQ's {@code ConsumeStats}: the consumer offset and broker offset of each queue. Nodes store no messages,
 * so the broker and pull offsets equal the consumer offset, and timestamps and rates are 0.
 */
final class ConsumeStatsJson {

    /** Minimum size of one queue's JSON, in bytes. */
    static final int QUEUE_BYTES_MIN = 100;

    private ConsumeStatsJson() {}

    /**
     * Writes the queues of one group.
     *
     * @param rows the group's rows by their keys
     */
    static void write(RocketMqJson json, BrokerNames brokers, Map<String, OffsetRow> rows) {
        json.beginObject().name("consumeTps").value(0).name("offsetTable").beginObject();
        rows.forEach((row, offsets) -> {
            String broker = brokers.told(RowKey.broker(row));
            String topic = RowKey.topic(row);
            for (int i = 0; i < offsets.size(); i++) {
                json.queue(broker, topic, offsets.queueId(i));
                long offset = offsets.offset(i);
                json.beginObject().name("brokerOffset").value(offset);
                json.name("consumerOffset").value(offset);
                json.name("lastTimestamp").value(0);
                json.name("pullOffset").value(offset).endObject();
            }
        });
        json.endObject().endObject();
    }
}
