package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.request.ClientVersions;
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
 * Handles request 208: a group's progress in all its topics or the named ones, on the brokers in its
 * {@link BrokerScope}.
 */
public final class ConsumeStatsHandler implements RequestHandler {

    private static final String TOPIC_SEPARATOR = ";";

    private static final String OLD_TOOL =
            "the group has positions on a broker other than the default one, and this release of RocketMQ's tools"
                    + " commits without a broker name, so its cloneGroupOffset would mix them up; use the tools of"
                    + " 4.9.5 or newer, or 'tidemark groups describe'";

    private final BrokerNames brokers;
    private final TableScans scans;
    private final NodeLag lag;

    public ConsumeStatsHandler(BrokerNames brokers, TableScans scans, NodeLag lag) {
        this.brokers = brokers;
        this.scans = scans;
        this.lag = lag;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        String group = NameFields.requireGroup(fields, FieldName.CONSUMER_GROUP);
        scans.submit(
                exchange,
                Consistency.from(fields),
                new GroupScan(
                        group,
                        BrokerScope.of(fields, brokers),
                        topics(fields),
                        ClientVersions.commitsWithoutBrokerName(request)));
    }

    /** Returns the requested topics; empty means all. As in RocketMQ, a topic list overrides the single topic. */
    public static Set<String> topics(ExtFields fields) {
        String list = fields.getOr(FieldName.TOPIC_LIST, "");
        if (!list.isBlank()) {
            // Set.copyOf is slow for names that a client chose to collide; HashSet is not.
            return new HashSet<>(Arrays.asList(list.split(TOPIC_SEPARATOR)));
        }
        String topic = fields.getOr(FieldName.TOPIC, "");
        return topic.isBlank() ? Set.of() : Set.of(topic);
    }

    /** Collects the group's rows. */
    private final class GroupScan implements TableScan {

        private final String group;
        private final BrokerScope scope;
        private final Set<String> topics;
        private final boolean oldTool;

        /** By the row's key. */
        private final SortedMap<String, OffsetRow> rows = new TreeMap<>();

        /** @param oldTool whether the sender would commit the offsets of all brokers to the default one */
        GroupScan(String group, BrokerScope scope, Set<String> topics, boolean oldTool) {
            this.group = group;
            this.scope = scope;
            this.topics = topics;
            this.oldTool = oldTool;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            if (RowKey.isOfGroup(row, group)
                    && scope.covers(row)
                    && (topics.isEmpty() || topics.contains(RowKey.topic(row)))) {
                rows.put(row, offsets);
            }
        }

        @Override
        public void respond(ScanResponder responder) {
            if (oldTool && scope.all() && rows.keySet().stream().anyMatch(row -> !RowKey.isOfBroker(row, ""))) {
                responder.reject(OLD_TOOL);
                return;
            }
            RocketMqJson json = new RocketMqJson(responder.bodyBytesMax());
            ConsumeStatsJson.write(json, brokers, lag.view(), rows);
            responder.succeed(json.toBytes());
        }
    }
}
