package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScans;
import java.util.SortedMap;

/**
 * Handles the topic requests that let a node act as both name server and broker: 105 (route) and 351 (configuration).
 * Every broker in a route has the addresses of the cluster's nodes. Its queues are read-only, because Tidemark accepts
 * no messages.
 */
public final class TopicHandlers {

    /** RocketMQ's {@code PERM_READ}. */
    private static final int PERM_READ = 4;

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final TableScans scans;

    public TopicHandlers(OffsetStore store, BrokerNames brokers, TableScans scans) {
        this.store = store;
        this.brokers = brokers;
        this.scans = scans;
    }

    /** Handles request 105. */
    public void route(RemotingCommand request, RequestExchange exchange) {
        handle(request, exchange, (topic, queues, responder) -> {
            SortedMap<Integer, String> addresses = BrokerAddresses.of(store.status());
            if (addresses.isEmpty()) {
                BrokerAddresses.reject(responder.exchange());
                return;
            }
            RocketMqJson json = new RocketMqJson(responder.bodyBytesMax()).beginObject();
            json.name("brokerDatas").beginArray();
            queues.keySet().forEach(broker -> BrokerAddresses.write(json, brokers.told(broker), addresses));
            json.endArray().name("filterServerTable").beginObject().endObject();
            json.name("queueDatas").beginArray();
            queues.forEach((broker, count) -> {
                json.beginObject().name("brokerName").value(brokers.told(broker));
                json.name("perm").value(PERM_READ);
                json.name("readQueueNums").value(count);
                json.name("topicSysFlag").value(0);
                json.name("writeQueueNums").value(count).endObject();
            });
            responder.succeed(json.endArray().endObject().toBytes());
        });
    }

    /** Handles request 351 for the named broker, or for the default broker if none is named. */
    public void configuration(RemotingCommand request, RequestExchange exchange) {
        handle(request, exchange, (topic, queues, responder) -> {
            int count = queues.values().iterator().next();
            RocketMqJson json = new RocketMqJson(responder.bodyBytesMax()).beginObject();
            json.name("attributes").beginObject().endObject();
            json.name("order").value(false);
            json.name("perm").value(PERM_READ);
            json.name("readQueueNums").value(count);
            json.name("topicFilterType").value("SINGLE_TAG");
            json.name("topicName").value(topic);
            json.name("topicSysFlag").value(0);
            json.name("writeQueueNums").value(count);
            responder.succeed(json.endObject().toBytes());
        });
    }

    private void handle(RemotingCommand request, RequestExchange exchange, TopicResponder responder) {
        ExtFields fields = request.extFields();
        Consistency consistency = Consistency.from(fields);
        BrokerScope scope = BrokerScope.of(fields, brokers);
        String topic = fields.require(FieldName.TOPIC);
        try {
            String unused = NameFields.requireTopic(fields, FieldName.TOPIC);
        } catch (InvalidFieldException e) {
            // Tools pass on whatever their user typed, so report an invalid name as an unknown topic.
            exchange.fail(
                    ErrorKind.NO_TOPIC,
                    "No topic route info in name server, the topic name is invalid: " + e.getMessage());
            return;
        }
        scans.submit(
                exchange,
                consistency,
                new TopicQueues(topic, scope, (to, queues) -> responder.respond(topic, queues, to)));
    }

    /** Builds the response from a topic's queue counts. */
    @FunctionalInterface
    private interface TopicResponder {

        void respond(String topic, SortedMap<String, Integer> queues, ScanResponder to);
    }
}
