package io.tidemark.broker.host.reports;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.lag.Filter;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.broker.filter.ConsumerFilterData;
import org.apache.rocketmq.broker.filter.ConsumerFilterManager;
import org.apache.rocketmq.broker.filter.MessageEvaluationContext;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.filter.expression.Expression;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;

/** An SQL92 filter, which the broker's own evaluator applies to the properties of messages in the log. */
final class SqlFilter implements Filter {
    static final String TYPE = "SQL92";

    /** Each message may be a read from the disk. */
    private static final int MESSAGES_MAX = 100;

    private final DefaultMessageStore store;
    private final String topic;
    private final Expression expression;

    private SqlFilter(DefaultMessageStore store, String topic, Expression expression) {
        this.store = store;
        this.topic = topic;
        this.expression = expression;
    }

    /** With an expression that does not compile, consumers get no messages, so all of them wait. */
    static Filter of(DefaultMessageStore store, String topic, String group, String expression) {
        ConsumerFilterData compiled = ConsumerFilterManager.build(topic, group, expression, TYPE, 0);
        return compiled == null ? ALL : new SqlFilter(store, topic, compiled.getCompiledExpression());
    }

    @Override
    public int messagesMax() {
        return MESSAGES_MAX;
    }

    @Override
    public long firstMatch(int queueId, long from, long to) {
        long offset = from;
        while (offset < to && !mayMatch(queueId, offset)) {
            offset++;
        }
        return offset;
    }

    private boolean mayMatch(int queueId, long offset) {
        SelectMappedBufferResult message =
                store.selectOneMessageByOffset(store.getCommitLogOffsetInQueue(topic, queueId, offset));
        return RocketMqLog.read(message, true, bytes -> matches(MessageDecoder.decodeProperties(bytes)));
    }

    private boolean matches(Map<String, String> properties) {
        try {
            return Objects.equals(expression.evaluate(new MessageEvaluationContext(properties)), true);
        } catch (Exception e) { // the broker logs this for each pull, and does not deliver the message either
            return false;
        }
    }
}
