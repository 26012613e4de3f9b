package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.OffsetRow;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles request 308. For each queue of a topic, returns the minimum offset of the groups that are not filtered out,
 * or {@code Long.MAX_VALUE} if the compared group is behind all of them. A RocketMQ broker deletes the positions of the
 * filtered groups (apache/rocketmq #10987); Tidemark only reads.
 */
public final class CorrectionOffsetHandler implements RequestHandler {

    private static final String GROUP_SEPARATOR = ",";

    private final BrokerNames brokers;
    private final TableScans scans;

    public CorrectionOffsetHandler(BrokerNames brokers, TableScans scans) {
        this.brokers = brokers;
        this.scans = scans;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        String topic = NameFields.requireTopic(fields, FieldName.TOPIC);
        String compared = NameFields.requireGroup(fields, FieldName.COMPARE_GROUP);
        // A HashSet, because Set.copyOf is slow for names that a client chose to collide.
        Set<String> filtered = new HashSet<>(
                Arrays.asList(fields.getOr(FieldName.FILTER_GROUPS, "").split(GROUP_SEPARATOR)));
        scans.submit(
                exchange, Consistency.from(fields), new LeastScan(topic, brokers.resolve(fields), compared, filtered));
    }

    /** Finds the minimum offset of each queue. */
    private static final class LeastScan implements TableScan {

        private static final long NONE = Long.MAX_VALUE;

        private final String topic;
        private final String broker;
        private final String comparedGroup;
        private final Set<String> filteredGroups;

        private final SortedMap<Integer, Long> least = new TreeMap<>();
        private final SortedMap<Integer, Long> compared = new TreeMap<>();

        LeastScan(String topic, String broker, String comparedGroup, Set<String> filteredGroups) {
            this.topic = topic;
            this.broker = broker;
            this.comparedGroup = comparedGroup;
            this.filteredGroups = filteredGroups;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            if (!RowKey.isOfTopic(row, topic) || !RowKey.isOfBroker(row, broker)) {
                return;
            }
            String group = RowKey.group(row);
            boolean counts = !filteredGroups.contains(group);
            boolean isCompared = group.equals(comparedGroup);
            for (int i = 0; i < offsets.size(); i++) {
                if (counts) {
                    least.merge(offsets.queueId(i), offsets.offset(i), Math::min);
                }
                if (isCompared) {
                    compared.put(offsets.queueId(i), offsets.offset(i));
                }
            }
        }

        @Override
        public void respond(ScanResponder responder) {
            compared.forEach((queueId, offset) -> {
                if (least.getOrDefault(queueId, NONE) > offset) {
                    least.put(queueId, NONE);
                }
            });
            RocketMqJson json = new RocketMqJson(responder.bodyBytesMax()).beginObject();
            json.name("correctionOffsets").beginObject();
            least.forEach(
                    (queueId, offset) -> json.name(Integer.toString(queueId)).value(offset));
            responder.succeed(json.endObject().endObject().toBytes());
        }
    }
}
