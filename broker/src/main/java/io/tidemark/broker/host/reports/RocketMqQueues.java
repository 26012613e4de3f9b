package io.tidemark.broker.host.reports;

import io.netty.channel.Channel;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.offsets.PullOffsets;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.lag.Filter;
import io.tidemark.broker.lag.Queues;
import io.tidemark.broker.lag.Subscriber;
import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.QueueClient;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.ConsumeQueueExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.apache.rocketmq.store.queue.ReferredIterator;
import org.jspecify.annotations.Nullable;

/**
 * The queues and consumers of a running broker. Tags are read from the queues' entries, because {@code getMessage} would
 * count as a pull in the broker's statistics.
 */
public final class RocketMqQueues implements Queues {
    /** A queue entry of RocketMQ 4.9 has the log position, the size and the tag's hash code. */
    private static final int ENTRY_BYTES = 20;

    private static final int TAG_CODE_INDEX = 12;

    /** The group in which each proxy in cluster mode reads the others' heartbeats, unless that topic is renamed. */
    private static final String PROXY_GROUP = "CID_DefaultHeartBeatSyncerTopic";

    private final BrokerController controller;
    private final RocketMqLog log;
    private final Heartbeats heartbeats;
    private final PullOffsets pulls;
    private final ClusterBrokers cluster;
    private final ReadRestrictions restrictions;
    private final DefaultMessageStore store;

    public RocketMqQueues(
            BrokerController controller,
            RocketMqLog log,
            Heartbeats heartbeats,
            PullOffsets pulls,
            ClusterBrokers cluster) {
        this.cluster = cluster;
        this.controller = controller;
        this.log = log;
        this.heartbeats = heartbeats;
        this.pulls = pulls;
        this.restrictions = new ReadRestrictions(controller);
        this.store = log.store;
    }

    @Override
    public long start(String topic, int queueId) {
        long start = log.start(topic, queueId);
        return start > 0 && isCompacted(topic) ? 0 : start;
    }

    /** Consumers read such a topic from a log of its own, which does not expire. */
    private boolean isCompacted(String topic) {
        Map<?, ?> attributes = (Map<?, ?>)
                Symbol.TOPIC_ATTRIBUTES.call(controller.getTopicConfigManager().selectTopicConfig(topic));
        return attributes != null && "COMPACTION".equals(attributes.get("cleanup.policy"));
    }

    @Override
    public long end(String topic, int queueId) {
        // The store would create the queue of a deleted topic again. A promoted slave can have a topic's queues without
        // its settings.
        return log.hasTopic(topic) || store.getConsumeQueueTable().containsKey(topic)
                ? log.queueEnd(topic, queueId)
                : 0;
    }

    @Override
    public long storeMillis(String topic, int queueId, long offset) {
        // A tiered store would fetch the message from remote storage. The oldest local message gives a lower bound for
        // its age.
        return store.getMessageStoreTimeStamp(topic, queueId, Math.max(offset, localStart(topic, queueId)));
    }

    @Override
    public int readable(String topic) {
        TopicConfig config = controller.getTopicConfigManager().selectTopicConfig(topic);
        return config == null ? 0 : config.getReadQueueNums();
    }

    @Override
    public int writable(String topic) {
        TopicConfig config = controller.getTopicConfigManager().selectTopicConfig(topic);
        return config == null ? 0 : config.getWriteQueueNums();
    }

    @Override
    public Set<String> topics() {
        return controller.getTopicConfigManager().getTopicConfigTable().keySet();
    }

    @Override
    public Set<String> groups() {
        return controller
                .getSubscriptionGroupManager()
                .getSubscriptionGroupTable()
                .keySet();
    }

    @Override
    public Set<String> groupsWith(Subscriber.Style style) {
        return heartbeats.topics(style, group -> connections(group).keySet()).keySet();
    }

    @Override
    public @Nullable Map<String, String> route(String topic) {
        return cluster.route(topic);
    }

    @Override
    public long localStart(String topic, int queueId) {
        return store.getMinOffsetInQueue(topic, queueId);
    }

    private long firstMatch(String topic, int queueId, long from, long to, Set<Integer> tagCodes) {
        if (from < store.getMinOffsetInQueue(topic, queueId)) {
            // Only a tiered store has this message.
            return from;
        }
        Object queue = Symbol.FIND_QUEUE.get(store, topic, queueId);
        // An address in the extension file stands for a tag that is not known here.
        LongPredicate matches = code -> ConsumeQueueExt.isExtAddr(code) || tagCodes.contains((int) code);
        long offset = from;
        long before;
        do {
            before = offset;
            offset = Symbol.QUEUE_STORE.exists()
                    ? Entries5.skip(queue, offset, to, matches)
                    : skip4(queue, offset, to, matches);
        } while (offset > before && offset < to);
        return Math.min(offset, to);
    }

    /** Skips entries that do not match, at most to the end of their file. */
    private static long skip4(Object queue, long from, long to, LongPredicate matches) {
        return RocketMqLog.read(((ConsumeQueue) queue).getIndexBuffer(from), from, entries -> {
            int count = (int) Math.min(to - from, entries.limit() / ENTRY_BYTES);
            int i = 0;
            while (i < count && !matches.test(entries.getLong(i * ENTRY_BYTES + TAG_CODE_INDEX))) {
                i++;
            }
            return from + i;
        });
    }

    /** Uses types that RocketMQ 4.9 lacks, and is never loaded there. */
    private static final class Entries5 {
        /** Skips entries that do not match, at most as many as one iterator returns. */
        static long skip(Object queue, long from, long to, LongPredicate matches) {
            ReferredIterator<CqUnit> entries = ((ConsumeQueueInterface) queue).iterateFrom(from);
            if (entries == null) {
                return from;
            }
            try {
                long offset = from;
                while (offset < to && entries.hasNext()) {
                    CqUnit entry = entries.next();
                    if (entry == null || matches.test(entry.getTagsCode())) {
                        break;
                    }
                    offset = entry.getQueueOffset() + entry.getBatchNum();
                }
                return offset;
            } finally {
                entries.release();
            }
        }
    }

    @Override
    public @Nullable Filter filter(String topic, String group) {
        Object subscription = Symbol.FIND_SUBSCRIPTION.call(controller.getConsumerManager(), group, topic);
        if (subscription == null) {
            return null;
        }
        if (SqlFilter.TYPE.equals(Symbol.FILTER_TYPE.call(subscription))) {
            return SqlFilter.of(store, topic, group, String.valueOf(Symbol.FILTER.call(subscription)));
        }
        Set<?> codes = (Set<?>) Symbol.TAG_CODES.call(subscription);
        if (codes == null || codes.isEmpty()) {
            return Filter.ALL;
        }
        Set<Integer> tagCodes = codes.stream().map(Integer.class::cast).collect(Collectors.toSet());
        return (queueId, from, to) -> firstMatch(topic, queueId, from, to, tagCodes);
    }

    @Override
    public int consumers(String group) {
        return (int)
                connections(group).keySet().stream().filter(Channel::isOpen).count();
    }

    private Map<Channel, ClientChannelInfo> connections(String group) {
        return Exchange.consumers(controller, group);
    }

    @Override
    public QueueClient client(String group, Object connection) {
        ClientChannelInfo consumer = connections(group).get((Channel) connection);
        return new QueueClient(
                consumer == null ? "" : Objects.toString(consumer.getClientId(), ""),
                ChannelConnection.addressOf((Channel) connection));
    }

    @Override
    public @Nullable QueueClient lockHolder(String topic, String group, int queueId) {
        Map<?, ?> table = (Map<?, ?>) Symbol.LOCKS.call(controller.getRebalanceLockManager());
        Map<?, ?> ofGroup = table == null ? null : (Map<?, ?>) table.get(group);
        Object lock = ofGroup == null
                ? null
                : ofGroup.get(
                        new MessageQueue(topic, controller.getBrokerConfig().getBrokerName(), queueId));
        if (lock == null || Symbol.LOCK_EXPIRED.isTrue(lock)) {
            return null;
        }
        String id = Objects.toString(Symbol.LOCK_HOLDER.call(lock), "");
        return new QueueClient(
                id,
                connections(group).values().stream()
                        .filter(consumer -> id.equals(consumer.getClientId()))
                        .map(consumer -> ChannelConnection.addressOf(consumer.getChannel()))
                        .findFirst()
                        .orElse(""));
    }

    @Override
    public Set<String> subscribedTopics(String group) {
        ConsumerGroupInfo consumers = controller.getConsumerManager().getConsumerGroupInfo(group);
        return consumers == null || consumers.getChannelInfoTable().isEmpty()
                ? Collections.emptySet()
                : consumers.getSubscribeTopics();
    }

    @Override
    public Map<String, List<Subscriber>> subscribers() {
        // RocketMQ 5 does not register the consumers of a group that it lacks.
        return heartbeats.subscribers(group -> restrictions.isMissing(group)
                ? heartbeats.senders(group)
                : connections(group).keySet());
    }

    @Override
    public Map<Integer, Long> pulled(String row) {
        return pulls.of(row);
    }

    @Override
    public @Nullable QueueCause restriction(String topic, String group) {
        return restrictions.find(topic, group);
    }

    @Override
    public boolean resetsOnServer() {
        return Symbol.SERVER_SIDE_RESETS.isTrue(controller.getBrokerConfig());
    }

    @Override
    public boolean hasProxy() {
        return !subscribedTopics(PROXY_GROUP).isEmpty();
    }
}
