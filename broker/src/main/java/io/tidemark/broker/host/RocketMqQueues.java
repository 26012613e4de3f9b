package io.tidemark.broker.host;

import io.tidemark.broker.lag.Queues;
import java.util.Collections;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.ConsumeQueueExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.apache.rocketmq.store.queue.ReferredIterator;
import org.jspecify.annotations.Nullable;

/**
 * The queues and consumers of a running broker. Tags are read from the queues' entries, because {@code getMessage} would
 * count as a pull in the broker's statistics.
 */
final class RocketMqQueues implements Queues {
    /** A queue entry of RocketMQ 4.9 has the log position, the size and the tag's hash code. */
    private static final int ENTRY_BYTES = 20;

    private static final int TAG_CODE_INDEX = 12;

    /** The group in which each proxy in cluster mode reads the others' heartbeats, unless that topic is renamed. */
    private static final String PROXY_GROUP = "CID_DefaultHeartBeatSyncerTopic";

    private final BrokerController controller;
    private final RocketMqLog log;
    private final DefaultMessageStore store;

    // The result types of these methods differ between versions.
    private final Members.Call findQueue;
    private final Members.Call findSubscription;

    private final boolean hasIterators;

    RocketMqQueues(BrokerController controller, RocketMqLog log) {
        this.controller = controller;
        this.log = log;
        this.store = log.store();
        this.findQueue = Members.method(store, "findConsumeQueue", String.class, int.class);
        this.findSubscription =
                Members.method(controller.getConsumerManager(), "findSubscriptionData", String.class, String.class);
        this.hasIterators = Members.optionalMethod(store, "getQueueStore") != null;
    }

    @Override
    public long start(String topic, int queueId) {
        return Math.max(0, store.getMinOffsetInQueue(topic, queueId));
    }

    @Override
    public long end(String topic, int queueId) {
        // The store would create the queue of a deleted topic again.
        return controller.getTopicConfigManager().selectTopicConfig(topic) == null ? 0 : log.queueEnd(topic, queueId);
    }

    @Override
    public long storeMillis(String topic, int queueId, long offset) {
        return store.getMessageStoreTimeStamp(topic, queueId, offset);
    }

    @Override
    public long firstMatch(String topic, int queueId, long from, long to, Set<Integer> tagCodes) {
        Object queue = findQueue.get(topic, queueId);
        // An address in the extension file stands for a tag that is not known here.
        LongPredicate matches = code -> ConsumeQueueExt.isExtAddr(code) || tagCodes.contains((int) code);
        long offset = from;
        long before;
        do {
            before = offset;
            offset = hasIterators ? Entries5.skip(queue, offset, to, matches) : skip4(queue, offset, to, matches);
        } while (offset > before && offset < to);
        return Math.min(offset, to);
    }

    /** Skips entries that do not match, at most to the end of their file. */
    private static long skip4(Object queue, long from, long to, LongPredicate matches) {
        SelectMappedBufferResult entries = ((ConsumeQueue) queue).getIndexBuffer(from);
        if (entries == null) {
            return from;
        }
        try {
            int count = (int) Math.min(to - from, entries.getSize() / ENTRY_BYTES);
            int i = 0;
            while (i < count && !matches.test(entries.getByteBuffer().getLong(i * ENTRY_BYTES + TAG_CODE_INDEX))) {
                i++;
            }
            return from + i;
        } finally {
            entries.release();
        }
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
    public @Nullable Set<Integer> tagCodes(String topic, String group) {
        Object subscription = findSubscription.invoke(group, topic);
        if (subscription == null) {
            return null;
        }
        Object codes = Members.getIfPresent(subscription, "getCodeSet");
        return codes == null
                ? Collections.emptySet()
                : ((Set<?>) codes).stream().map(Integer.class::cast).collect(Collectors.toSet());
    }

    @Override
    public Set<String> subscribedTopics(String group) {
        ConsumerGroupInfo consumers = controller.getConsumerManager().getConsumerGroupInfo(group);
        return consumers == null || consumers.getChannelInfoTable().isEmpty()
                ? Collections.emptySet()
                : consumers.getSubscribeTopics();
    }

    @Override
    public boolean hasProxy() {
        return !subscribedTopics(PROXY_GROUP).isEmpty();
    }
}
