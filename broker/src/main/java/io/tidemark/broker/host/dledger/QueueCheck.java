package io.tidemark.broker.host.dledger;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.attribute.CQType;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.Nullable;

/** Finds the messages that a DLedger member's queues lack at the offset that is stored in them. Changes nothing. Thread-safe. */
final class QueueCheck {
    /** A start checks the log files that have these last bytes. DLedger's own recovery has just read them. */
    private static final long RECENT_BYTES = 256L << 20;

    /** Over twice the time between a follower's copies of the offsets. */
    private static final long COPY_MILLIS = 30_000;

    private final DledgerStore log;
    private final Predicate<String> topics;

    // By topic, the log position of the last such message.
    private final Map<String, Long> missing = new ConcurrentHashMap<>();
    private final Map<String, Long> reused = new ConcurrentHashMap<>();

    private volatile long retryDroppedMillis;

    /** @param topics whether the broker has a topic */
    QueueCheck(DledgerStore log, Predicate<String> topics) {
        this.log = log;
        this.topics = topics;
    }

    /** Checks each queue's files and its last entry, which any earlier gap has shifted. Returns how many recent messages are missing. */
    long checkStore() {
        if (log.store.getMessageStoreConfig().isRecheckReputOffsetFromCq()
                && Symbol.INDEXED_END.isOf(log.store.getQueueStore())
                && (Long) Symbol.INDEXED_END.get(log.store.getQueueStore()) <= 0) {
            return 0; // RocketMQ is about to build the queues.
        }
        for (ConsumeQueueInterface queue : log.queues()) {
            long offset = queue.getMaxOffsetInQueue() - 1;
            CqUnit last = hasStoredOffsets(queue) ? DledgerStore.entry(queue, offset) : null;
            if (last != null && (RocketMqLog.storedOffset(log.store, last.getPos()) > offset || lacksFile(queue))) {
                missing.merge(queue.getTopic(), last.getPos(), Math::max);
            }
        }
        long recent = log.store.getConfirmOffset() - RECENT_BYTES;
        int fileBytes = log.store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        // Queues that were intact may since have been replaced by older ones. They then end before the log.
        long checked = log.wasIntact
                ? log.queues().stream().mapToLong(DledgerStore::end).max().orElse(0)
                : 0;
        long[] count = {0};
        log.read(Math.max(checked, recent - recent % fileBytes), message -> count[0] += check(message) ? 1 : 0);
        return count[0];
    }

    /** Checks a message that the store has indexed, and returns whether it is missing. */
    boolean check(DispatchRequest message) {
        ConsumeQueueInterface queue = log.queueOf(message);
        long position = message.getCommitLogOffset();
        long offset = message.getConsumeQueueOffset();
        CqUnit entry = DledgerStore.entry(queue, offset);
        if ((entry != null && entry.getPos() == position)
                || !DledgerStore.isQueued(message)
                || (queue != null && !hasStoredOffsets(queue))
                || wasDeleted(message, queue)) {
            return false;
        }
        long holder =
                entry != null && entry.getPos() < position ? RocketMqLog.storedOffset(log.store, entry.getPos()) : -1;
        // RocketMQ appends a message with the offset 0 to any queue, where it takes a later message's place.
        boolean isReused = holder == offset || holder == 0;
        if (isReused && message.getTopic().startsWith("%")) {
            retryDroppedMillis = message.getStoreTimestamp();
        }
        (isReused ? reused : missing).merge(message.getTopic(), position, Math::max);
        return !isReused;
    }

    /** Whether a file between the first and the last is missing. RocketMQ loads the others, and skips its messages. */
    private boolean lacksFile(ConsumeQueueInterface queue) {
        if (log.usesRocksDb) {
            return false;
        }
        MappedFileQueue files = DledgerStore.files(queue);
        return files.getMaxOffset() - files.getMinOffset() > files.getTotalFileSize();
    }

    private static boolean hasStoredOffsets(ConsumeQueueInterface queue) {
        return queue.getCQType() != CQType.BatchCQ && !MixAll.isLmq(queue.getTopic());
    }

    /** Recognizes a deletion that the plug-in has not recorded. That removes the topic's directory, which a cut leaves. */
    private boolean wasDeleted(DispatchRequest message, @Nullable ConsumeQueueInterface queue) {
        if (!topics.test(message.getTopic())) {
            return true;
        }
        if (!log.usesRocksDb && (queue == null || queue.getMaxOffsetInQueue() == 0)) {
            String directory = "consumequeue/" + message.getTopic() + "/" + message.getQueueId();
            return !log.beganWithoutQueues && !log.file(directory).exists();
        }
        CqUnit first = DledgerStore.entry(queue, 0);
        return first != null
                && first.getPos() > message.getCommitLogOffset()
                && RocketMqLog.storedOffset(log.store, first.getPos()) == 0;
    }

    /** Whether the queues lack a retry or dead letter whose original a stock follower would still deliver again. */
    boolean hasJustDroppedRetry() {
        return System.currentTimeMillis() - retryDroppedMillis < COPY_MILLIS;
    }

    /** Returns the topics with messages that a repair would bring back. */
    SortedSet<String> damagedTopics() {
        return current(missing);
    }

    /** Returns the topics in which a leader has given a message the offset of an earlier one. */
    SortedSet<String> topicsWithReusedOffsets() {
        return current(reused);
    }

    private SortedSet<String> current(Map<String, Long> found) {
        found.forEach((topic, position) -> {
            if (position < Math.max(log.store.getMinPhyOffset(), log.deletedBefore(topic))) {
                found.remove(topic, position);
            }
        });
        return found.keySet().stream().filter(topics).collect(Collectors.toCollection(TreeSet::new));
    }
}
