package io.tidemark.server.handler.group;

import io.tidemark.core.protocol.DeleteOffsetsRequestHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.request.ChangeResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.SelectedRows;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.RowSelection;
import java.util.Set;

/**
 * Deletes positions in one log entry. Handles {@code DELETE_OFFSETS}, and RocketMQ's requests to delete a group (207)
 * or a topic (215), which cover the brokers in their {@link BrokerScope}.
 */
public final class DeleteOffsetsHandler implements RequestHandler {

    /**
     * RocketMQ's system topics, from its {@code TopicValidator}. Topics with the prefix below are system topics too.
     */
    private static final Set<String> SYSTEM_TOPICS = Set.of(
            "BenchmarkTest",
            "CHECKPOINT_TOPIC",
            "OFFSET_MOVED_EVENT",
            "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC",
            "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
            "RMQ_SYS_TRACE_TOPIC",
            "RMQ_SYS_TRANS_HALF_TOPIC",
            "RMQ_SYS_TRANS_OP_HALF_TOPIC",
            "SCHEDULE_TOPIC_XXXX",
            "SELF_TEST_TOPIC",
            "TBW102",
            "TRANS_CHECK_MAX_TIME_TOPIC");

    private static final String SYSTEM_TOPIC_PREFIX = "rmq_sys_";

    private final OffsetStore store;
    private final ChangeGuard guard;
    private final BrokerNames brokers;

    public DeleteOffsetsHandler(OffsetStore store, BrokerNames brokers, ChangeGuard guard) {
        this.store = store;
        this.guard = guard;
        this.brokers = brokers;
    }

    /** Handles {@code DELETE_OFFSETS} (11011). */
    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        DeleteOffsetsRequestHeader header = DeleteOffsetsRequestHeader.from(request.extFields());
        SelectedRows rows = new SelectedRows(brokers, FieldName.CONSUMER_GROUP);
        delete(
                rows.of(header.topic(), header.consumerGroup(), header.brokerName(), header.allBrokers()),
                request,
                exchange);
    }

    /** Handles request 207. Tidemark stores no group configuration, so it is a no-op without {@code cleanOffset}. */
    public void deleteSubscriptionGroup(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        String group = fields.require(FieldName.GROUP_NAME);
        if (fields.flag(FieldName.CLEAN_OFFSET)) {
            SelectedRows rows = new SelectedRows(brokers, FieldName.GROUP_NAME);
            delete(
                    rows.of("", group, fields.getOr(FieldName.BROKER_NAME, ""), BrokerScope.isAll(fields)),
                    request,
                    exchange);
        } else {
            exchange.succeed(ExtFields.EMPTY);
        }
    }

    /** Handles request 215. Rejects RocketMQ's system topics, as a broker does. */
    public void deleteTopic(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        String topic = fields.require(FieldName.TOPIC);
        if (topic.isBlank()) {
            throw InvalidFieldException.bad(FieldName.TOPIC, topic, "a topic name");
        }
        if (SYSTEM_TOPICS.contains(topic) || topic.startsWith(SYSTEM_TOPIC_PREFIX)) {
            throw InvalidFieldException.bad(
                    FieldName.TOPIC,
                    topic,
                    "a topic that is not a RocketMQ system topic; use 'tidemark offsets delete' for those");
        }
        SelectedRows rows = new SelectedRows(brokers, FieldName.CONSUMER_GROUP);
        delete(
                rows.of(topic, "", fields.getOr(FieldName.BROKER_NAME, ""), BrokerScope.isAll(fields)),
                request,
                exchange);
    }

    private void delete(RowSelection rows, RemotingCommand request, RequestExchange exchange) {
        TableChange change = TableChange.delete(rows).by(Authors.of(ChangeKind.DELETE, request, exchange));
        guard.admitDelete(rows, request, exchange, () -> store.change(change, new ChangeResponder(exchange)));
    }
}
