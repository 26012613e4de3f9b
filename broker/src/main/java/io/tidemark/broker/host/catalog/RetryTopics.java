package io.tidemark.broker.host.catalog;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;

/**
 * The topics that RocketMQ creates with their first message: those of POP retries, dead letters and abandoned transactions. A slave has
 * the messages at once, but cannot serve them until it has copied the topic. A stock successor writes them again, which creates it.
 * Thread-safe.
 */
final class RetryTopics {
    private static final String RETRY_PREFIX = "%RETRY%";
    private static final String DEAD_LETTER_PREFIX = "%DLQ%";
    private static final String ABANDONED_TRANSACTIONS = "TRANS_CHECK_MAX_TIME_TOPIC";

    private final BrokerController controller;
    private final BrokerOffsets offsets;
    private final RocketMqLog log;

    /** Whether the store lists a queue only once it has been asked about it. */
    private final boolean usesRocksDb;

    RetryTopics(BrokerController controller, BrokerOffsets offsets, RocketMqLog log) {
        this.controller = controller;
        this.offsets = offsets;
        this.log = log;
        this.usesRocksDb = Symbol.ROCKSDB_QUEUES.isTrue(controller.getMessageStoreConfig());
    }

    static boolean isCreatedOnDemand(String topic) {
        return topic.startsWith(RETRY_PREFIX) || topic.startsWith(DEAD_LETTER_PREFIX);
    }

    /** @param canPop whether the broker has a row's topic and group. If not, that group starts over as on stock */
    void restore(Set<String> rows, Predicate<String> canPop, long topicDeletedPosition) {
        Set<String> groups = new HashSet<>();
        for (String row : rows) {
            String topic = RowNames.topic(row);
            String group = RowNames.group(row);
            if (groups.add(group)) {
                create(DEAD_LETTER_PREFIX + group, 1);
            }
            if (!RowNames.sourceTopic(row).equals(topic) && canPop.test(row)) {
                restoreRetries(topic, group, RowNames.sourceTopic(row));
            }
            // A retry topic without a row of its own is either a moment old, or was deleted only on the master.
            for (char separator : new char[] {'_', '+'}) {
                String retries = RETRY_PREFIX + group + separator + topic;
                if (!log.hasTopic(retries) && hasMessagesFrom(retries, topicDeletedPosition) && canPop.test(row)) {
                    restoreRetries(retries, group, topic);
                }
            }
        }
        create(ABANDONED_TRANSACTIONS, 1);
    }

    private void restoreRetries(String topic, String group, String source) {
        if (log.hasTopic(topic)) {
            return;
        }
        TopicConfig origin = controller.getTopicConfigManager().selectTopicConfig(source);
        int queues = origin != null && Symbol.SEPARATE_RETRY_QUEUES.isTrue(controller.getBrokerConfig())
                ? origin.getWriteQueueNums()
                : 1;
        for (int queueId = 0; queueId < queues; queueId++) {
            // Without an offset, POP may start at the end.
            if (hasMessages(topic, queueId)
                    && controller.getConsumerOffsetManager().queryOffset(group, topic, queueId) < 0) {
                offsets.commit(RowNames.of(topic, group), queueId, 0);
            }
        }
        create(topic, queues);
    }

    /** The name server learns of the topic with the broker's next registration. */
    private void create(String topic, int queues) {
        if (!log.hasTopic(topic) && IntStream.range(0, queues).anyMatch(queueId -> hasMessages(topic, queueId))) {
            controller
                    .getTopicConfigManager()
                    .updateTopicConfig(
                            new TopicConfig(topic, queues, queues, PermName.PERM_READ | PermName.PERM_WRITE));
        }
    }

    boolean hasMessages(String topic, int queueId) {
        // The store would create any queue that it is asked about.
        return (usesRocksDb || listedQueues(topic).contains(queueId))
                && log.queueEnd(topic, queueId) > log.start(topic, queueId);
    }

    private boolean hasMessagesFrom(String topic, long logPosition) {
        for (int queueId : listedQueues(topic)) {
            if (log.clamp(topic, queueId, Long.MAX_VALUE, logPosition) < log.queueEnd(topic, queueId)) {
                return true;
            }
        }
        return false;
    }

    private Set<Integer> listedQueues(String topic) {
        Map<Integer, ?> queues = log.store.getConsumeQueueTable().get(topic);
        return queues == null ? Collections.emptySet() : queues.keySet();
    }
}
