package io.tidemark.failover.broker;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.Cell;
import io.tidemark.failover.history.broker.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Converts between the positions of a history and the bodies of requests and responses. */
final class RowBodies {

    private RowBodies() {}

    static byte[] encode(Write write) {
        BrokerRowsBody.Builder body = BrokerRowsBody.builder();
        write.cells().stream()
                .collect(groupingBy(Cell::row, mapping(Cell::queueId, toCollection(TreeSet::new))))
                .forEach((row, queueIds) -> {
                    body.row(row, false);
                    queueIds.forEach(queueId -> body.position(queueId, write.offset()));
                });
        return body.build().encode();
    }

    static byte[] encode(String broker, Reset reset) {
        CommitOffsetsBody.Builder body = CommitOffsetsBody.builder();
        String topic = RowKey.topic(reset.row());
        String group = RowKey.group(reset.row());
        reset.queueIds().forEach(queueId -> body.add(broker, topic, group, queueId, reset.offset()));
        return body.build().encode();
    }

    /** Decodes a response; {@code listed} says that it is a listing, whose rows are all whole. */
    static List<Row> decode(byte[] bytes, boolean listed) {
        BrokerRowsBody body = BrokerRowsBody.decodeResponse(bytes);
        List<Row> rows = new ArrayList<>();
        for (int row = 0; row < body.rowCount(); row++) {
            Map<Integer, Long> offsets = new HashMap<>();
            for (int i = body.start(row); i < body.end(row); i++) {
                offsets.put(body.queueId(i), body.offset(i));
            }
            rows.add(new Row(body.key(row), listed || body.replace(row), offsets));
        }
        return rows;
    }
}
