package io.tidemark.rocketmq;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory offsets of a consumer's queues, including former queues whose last offset is not committed yet.
 * Thread-safe.
 */
final class LocalOffsets {

    /** Any change that may add or remove an entry runs inside {@code compute}, so that no concurrent update is lost. */
    private final ConcurrentMap<MessageQueue, QueueOffset> queues = new ConcurrentHashMap<>();

    /** Queues that were removed and that no persist has named since. Another consumer may own them. */
    private final Set<MessageQueue> released = ConcurrentHashMap.newKeySet();

    void update(MessageQueue mq, long offset, boolean increaseOnly) {
        change(mq, queue -> {
            synchronized (queue) {
                queue.update(offset, increaseOnly);
                if (released.contains(mq)) {
                    queue.disown();
                }
            }
        });
    }

    /** Records that a persist names these queues, so the consumer owns them. */
    void own(Set<MessageQueue> named) {
        released.removeAll(named);
    }

    void freeze(MessageQueue mq, long offset) {
        change(mq, queue -> queue.freeze(offset));
    }

    /** Returns the queue's offset, or {@link QueueOffset#NONE}. */
    long offset(MessageQueue mq) {
        QueueOffset queue = queues.get(mq);
        return queue == null ? QueueOffset.NONE : queue.offset();
    }

    @Nullable
    QueueOffset get(MessageQueue mq) {
        return queues.get(mq);
    }

    /** Records that a read from the cluster begins. The caller must pass the result to {@link #endRead}. */
    QueueOffset beginRead(MessageQueue mq) {
        return change(mq, QueueOffset::beginRead);
    }

    /** Changes a queue's entry, creating it if necessary. */
    private QueueOffset change(MessageQueue mq, Consumer<QueueOffset> change) {
        return queues.compute(mq, (key, present) -> {
            QueueOffset queue = present == null ? new QueueOffset() : present;
            change.accept(queue);
            return queue;
        });
    }

    /**
     * Records the end of a read, successful or not. The result is stored even if the queue was released meanwhile, as
     * in RocketMQ's own store.
     *
     * @param found {@link ResumePoint#NONE} if there is no offset to resume from
     */
    void endRead(MessageQueue mq, QueueOffset reading, ResumePoint found) {
        queues.compute(mq, (key, present) -> {
            reading.endRead();
            QueueOffset queue = present;
            if (found.offset() != QueueOffset.NONE) {
                queue = present == null ? new QueueOffset() : present;
                queue.resumeFrom(found);
            }
            return queue == null || queue.isEmpty() ? null : queue;
        });
    }

    @Nullable
    QueueOffset remove(MessageQueue mq) {
        released.add(mq);
        return queues.remove(mq);
    }

    /** Forgets the entry if it is still the queue's current one and is dispensable. */
    void forgetIfDispensable(MessageQueue mq, QueueOffset queue) {
        queues.computeIfPresent(mq, (key, present) -> present == queue && queue.isDispensable() ? null : present);
    }

    /** Returns the offsets that a persist of these queues covers, whether or not they have changed. */
    Map<MessageQueue, Long> persistedBy(Set<MessageQueue> named) {
        Map<MessageQueue, Long> persisted = new HashMap<>();
        queues.forEach((mq, queue) -> {
            long offset = queue.effectiveOffset();
            if (offset != QueueOffset.NONE && (named.contains(mq) || queue.isDueUnnamed())) {
                persisted.put(mq, offset);
            }
        });
        return persisted;
    }

    /** Returns whether this is still the queue's current entry. */
    boolean has(MessageQueue mq, QueueOffset queue) {
        return queues.get(mq) == queue;
    }

    void forEach(BiConsumer<MessageQueue, QueueOffset> action) {
        queues.forEach(action);
    }

    int size() {
        return queues.size();
    }

    void clear() {
        queues.clear();
        released.clear();
    }

    /** Returns a copy of the offsets of this topic's queues, or of all queues if the topic is null or blank. */
    Map<MessageQueue, Long> copy(@Nullable String topic) {
        Map<MessageQueue, Long> copy = new HashMap<>();
        queues.forEach((mq, queue) -> {
            long offset = queue.offset();
            if (offset != QueueOffset.NONE && (topic == null || topic.isBlank() || topic.equals(mq.getTopic()))) {
                copy.put(mq, offset);
            }
        });
        return copy;
    }
}
