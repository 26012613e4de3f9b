package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.table.OffsetRow;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Derives a topic's queue count on each broker, for name server requests: the highest queue id in any group's
 * positions, plus one. A topic without positions gets RocketMQ's default count, because consumers that have not
 * committed yet must still find their broker. Only the retry topic of a group without positions is reported as missing,
 * which is how tools detect a mistyped group name.
 */
final class TopicQueues implements TableScan {

    static final String RETRY_PREFIX = "%RETRY%";

    /** RocketMQ's {@code defaultTopicQueueNums}. */
    private static final int DEFAULT = 8;

    /** RocketMQ's {@code retryQueueNums}. */
    private static final int RETRY_DEFAULT = 1;

    /** Most brokers in a route. Keeps the response small; RocketMQ's tools reach the rest through the listed ones. */
    private static final int BROKERS_MAX = 1_024;

    private final String topic;
    private final BrokerScope scope;
    private final BiConsumer<ScanResponder, SortedMap<String, Integer>> found;

    /** The group whose retry topic is requested, or "". */
    private final String retriedGroup;

    /** The number of queues by the broker's name as in a row's key. */
    private final NavigableMap<String, Integer> queues = new TreeMap<>();

    /** @param found receives the number of queues, at least 1, by broker; the scope's own broker is always the first */
    TopicQueues(String topic, BrokerScope scope, BiConsumer<ScanResponder, SortedMap<String, Integer>> found) {
        this.topic = topic;
        this.scope = scope;
        this.found = found;
        this.retriedGroup = topic.startsWith(RETRY_PREFIX) ? topic.substring(RETRY_PREFIX.length()) : "";
    }

    @Override
    public boolean isLarge() {
        return false;
    }

    @Override
    public void row(String row, OffsetRow offsets) {
        boolean ofTopic = RowKey.isOfTopic(row, topic);
        boolean ofGroup = !retriedGroup.isEmpty() && RowKey.isOfGroup(row, retriedGroup);
        if ((ofTopic || ofGroup) && scope.covers(row)) {
            add(RowKey.broker(row), ofTopic ? offsets.queueId(offsets.size() - 1) + 1 : RETRY_DEFAULT);
        }
    }

    private void add(String broker, int count) {
        queues.merge(broker, count, Math::max);
        if (queues.size() > BROKERS_MAX) {
            queues.pollLastEntry();
        }
    }

    @Override
    public void respond(ScanResponder responder) {
        if (queues.isEmpty() && !retriedGroup.isEmpty()) {
            responder.missing(ErrorKind.NO_TOPIC, "No topic route info in name server for the topic: " + topic);
            return;
        }
        if (!queues.containsKey(scope.broker())) {
            add(scope.broker(), retriedGroup.isEmpty() ? DEFAULT : RETRY_DEFAULT);
        }
        found.accept(responder, queues);
    }
}
