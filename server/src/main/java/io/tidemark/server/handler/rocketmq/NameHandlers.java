package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.scan.TableScans;
import java.util.SortedSet;
import java.util.function.BiConsumer;

/**
 * Handles RocketMQ's requests that list names: 206 (all topics, from a name server), 300 (the groups of a topic) and
 * 343 (the topics of a group). A topic or group exists if it has positions.
 */
public final class NameHandlers {

    private final BrokerNames brokers;
    private final TableScans scans;
    private final String clientAddress;

    /**
     * Creates the handlers.
     *
     * @param clientAddress the address advertised to clients
     */
    public NameHandlers(BrokerNames brokers, TableScans scans, String clientAddress) {
        this.brokers = brokers;
        this.scans = scans;
        this.clientAddress = clientAddress;
    }

    /** Handles request 206. Lists every group's retry topic, even without positions: tools find groups that way. */
    public void topics(RemotingCommand request, RequestExchange exchange) {
        submit(
                request,
                exchange,
                (row, names) -> {
                    names.accept(RowKey.topic(row));
                    names.accept(TopicQueues.RETRY_PREFIX + RowKey.group(row));
                },
                (json, names) -> json.name("topicList").values(names));
    }

    /** Handles request 300. */
    public void groupsOfTopic(RemotingCommand request, RequestExchange exchange) {
        String topic = NameFields.requireTopic(request.extFields(), FieldName.TOPIC);
        submit(
                request,
                exchange,
                (row, names) -> {
                    if (RowKey.isOfTopic(row, topic)) {
                        names.accept(RowKey.group(row));
                    }
                },
                (json, names) -> json.name("groupList").values(names));
    }

    /** Handles request 343. */
    public void topicsOfGroup(RemotingCommand request, RequestExchange exchange) {
        String group = NameFields.requireGroup(request.extFields(), FieldName.GROUP);
        submit(
                request,
                exchange,
                (row, names) -> {
                    if (RowKey.isOfGroup(row, group)) {
                        names.accept(RowKey.topic(row));
                    }
                },
                (json, names) -> json.name("brokerAddr")
                        .value(clientAddress)
                        .name("topicList")
                        .values(names));
    }

    private void submit(
            RemotingCommand request,
            RequestExchange exchange,
            NamesScan.Picker picker,
            BiConsumer<RocketMqJson, SortedSet<String>> members) {
        ExtFields fields = request.extFields();
        NamesScan scan =
                new NamesScan(BrokerScope.of(fields, brokers), scans.bodyBytesMax(), picker, (response, names) -> {
                    RocketMqJson json = new RocketMqJson(response.bodyBytesMax()).beginObject();
                    members.accept(json, names);
                    response.succeed(json.endObject().toBytes());
                });
        scans.submit(exchange, Consistency.from(fields), scan);
    }
}
