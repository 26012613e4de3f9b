package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.RowKey;
import io.tidemark.server.lag.LagView;
import io.tidemark.server.lag.RowLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.table.OffsetRow;
import java.util.Map;

/**
 * Writes RocketMQ's {@code ConsumeStats}: the consumer offset and broker offset of each queue. The broker offset is the
 * reported end of the queue. The format cannot express unknown lag, so without a report it equals the consumer offset.
 * The pull offset always does, and timestamps and rates are 0.
 */
final class ConsumeStatsJson {

    /** Minimum size of one queue's JSON, in bytes. */
    static final int QUEUE_BYTES_MIN = 100;

    private ConsumeStatsJson() {}

    /**
     * Writes the queues of one group.
     *
     * @param rows the group's rows by their keys
     * @return the sum of the differences between broker offset and consumer offset
     */
    static long write(RocketMqJson json, BrokerNames brokers, LagView view, Map<String, OffsetRow> rows) {
        json.beginObject().name("consumeTps").value(0).name("offsetTable").beginObject();
        long total = 0;
        for (Map.Entry<String, OffsetRow> entry : rows.entrySet()) {
            String row = entry.getKey();
            OffsetRow offsets = entry.getValue();
            RowLag lag = view.row(row, offsets);
            String broker = brokers.told(RowKey.broker(row));
            String topic = RowKey.topic(row);
            for (int i = 0; i < offsets.size(); i++) {
                json.queue(broker, topic, offsets.queueId(i));
                long offset = offsets.offset(i);
                long end = Math.max(offset, lag.position(i).queueEnd());
                total += Math.min(end - offset, Long.MAX_VALUE - total);
                json.beginObject().name("brokerOffset").value(end);
                json.name("consumerOffset").value(offset);
                json.name("lastTimestamp").value(0);
                json.name("pullOffset").value(offset).endObject();
            }
        }
        json.endObject().endObject();
        return total;
    }
}
