package io.tidemark.broker.host.catalog;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Catalog;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.Row;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.rocketmq.broker.BrokerController;
import org.jspecify.annotations.Nullable;

/**
 * Compares another master's progress with the topics, groups and consume modes of this broker. Thread-safe.
 *
 * <p>What RocketMQ creates by itself, {@link RetryTopics} creates too. What an operator creates cannot be guessed, and matters only to
 * POP, whose offsets pass unacknowledged messages: RocketMQ drops the checkpoints of an unknown topic or group, and a consumer that pulls
 * does not read POP's retries.
 */
public final class RocketMqCatalog implements Catalog {
    /** A slave has copied any older topic: this is twice the longest time between two copies. */
    private static final long NEW_TOPIC_MILLIS = 120_000;

    private final BrokerController controller;
    private final RocketMqLog log;
    private final BrokerOffsets offsets;
    private final RetryTopics retryTopics;

    /** Has the consume modes by topic and group. Null in RocketMQ 4, which has no POP. */
    private final @Nullable Object modes;

    /** Null on a slave. What a master gets later does not count, because it may have dropped checkpoints by then. */
    private volatile @Nullable Names atPromotion;

    /** When this broker was last found to have all topics; null if never. */
    private volatile @Nullable Long completeNanos;

    private final class Names {
        final Set<String> topics = new HashSet<>(
                controller.getTopicConfigManager().getTopicConfigTable().keySet());
        final Set<String> groups = new HashSet<>(controller
                .getSubscriptionGroupManager()
                .getSubscriptionGroupTable()
                .keySet());
        final boolean createsGroups = controller.getBrokerConfig().isAutoCreateSubscriptionGroup();

        boolean include(String row) {
            String topic = RowNames.sourceTopic(row);
            return (topics.contains(topic) || RetryTopics.isCreatedOnDemand(topic))
                    && (createsGroups || groups.contains(RowNames.group(row)));
        }
    }

    public RocketMqCatalog(BrokerController controller, BrokerOffsets offsets, RocketMqLog log) {
        this.controller = controller;
        this.log = log;
        this.offsets = offsets;
        this.retryTopics = new RetryTopics(controller, offsets, log);
        this.modes = Symbol.MODE_MANAGER.call(Symbol.ASSIGNMENTS.call(controller));
    }

    /** Must be polled by one thread at a time. */
    public void follow(Role role) {
        if (role.equals(Role.SLAVE) || role.equals(Role.STARTING)) {
            atPromotion = null;
        } else if (atPromotion == null) {
            atPromotion = new Names();
        }
    }

    private Names names() {
        Names fixed = atPromotion;
        return fixed != null ? fixed : new Names();
    }

    @Override
    public long popModes() {
        return modes == null ? 0 : digest((Map<?, ?>) Symbol.CONSUME_MODES.get(modes));
    }

    @Override
    public Set<String> uncopied(Collection<Row> rows, long itsPopModes) {
        if (rows.isEmpty() || !mayHaveCheckpoints()) {
            return Collections.emptySet();
        }
        Names names = names();
        boolean lacksModes = itsPopModes != 0 && itsPopModes != popModes();
        return rows.stream()
                .filter(row -> (lacksModes || !names.include(row.key())) && isAhead(row))
                .map(Row::key)
                .collect(Collectors.toSet());
    }

    @Override
    public String missingTopic(Collection<Row> rows) {
        for (Row row : rows) {
            String topic = RowNames.topic(row.key());
            if (!topic.startsWith("%") && !log.hasTopic(topic) && isAhead(row)) {
                Long complete = completeNanos;
                boolean mayBeNew = complete != null
                        && System.nanoTime() - complete < TimeUnit.MILLISECONDS.toNanos(NEW_TOPIC_MILLIS);
                return mayBeNew ? "" : topic;
            }
        }
        completeNanos = System.nanoTime();
        return "";
    }

    /**
     * Moves a POP group's copied offsets back to the start of a topic that this broker lacks. RocketMQ copies the offsets even if its
     * request for the topics has failed. The next complete copy replaces them.
     */
    public void rewindIfTopicIsMissing(String row, Map<Integer, Long> copied) {
        String topic = RowNames.topic(row);
        Names fixed = atPromotion;
        // A retry topic is restored, and a light queue never has a topic.
        if (topic.startsWith("%") || (fixed != null ? fixed.topics.contains(topic) : log.hasTopic(topic))) {
            return;
        }
        long createdMillis = System.currentTimeMillis() - NEW_TOPIC_MILLIS;
        copied.replaceAll((queueId, offset) -> retryTopics.hasMessages(topic, queueId)
                ? Math.min(offset, log.store.getOffsetInQueueByTime(topic, queueId, createdMillis))
                : offset);
    }

    /** A checkpoint waits as a timer message, unless it is due at once. */
    private boolean mayHaveCheckpoints() {
        if (modes == null) {
            return false;
        }
        String revive = "rmq_sys_REVIVE_LOG_" + controller.getBrokerConfig().getBrokerClusterName();
        return retryTopics.hasMessages("rmq_sys_wheel_timer", 0)
                || IntStream.range(0, controller.getBrokerConfig().getReviveQueueNum())
                        .anyMatch(queueId -> retryTopics.hasMessages(revive, queueId));
    }

    private boolean isAhead(Row row) {
        Map<Integer, Long> own = Rows.valid(offsets.rows().get(row.key()));
        return IntStream.range(0, row.size())
                .anyMatch(i -> !row.held(i) && row.offset(i) > own.getOrDefault(row.queueId(i), 0L));
    }

    @Override
    public void restoreTopics(Set<String> rows, long topicDeletedPosition) {
        retryTopics.restore(rows, names()::include, topicDeletedPosition);
    }

    /** Returns the lineage's {@code modes} for RocketMQ's table of modes by topic and group. */
    private static long digest(Map<?, ?> modes) {
        long sum = 0;
        for (Map.Entry<?, ?> topic : modes.entrySet()) {
            for (Map.Entry<?, ?> group : ((Map<?, ?>) topic.getValue()).entrySet()) {
                if (String.valueOf(Symbol.CONSUME_MODE.call(group.getValue())).equals("POP")) {
                    sum += 1
                            + Integer.toUnsignedLong(31 * topic.getKey().hashCode()
                                    + group.getKey().hashCode());
                }
            }
        }
        return sum;
    }
}
