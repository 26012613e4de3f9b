package io.tidemark.rocketmq;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The brokers' copy of a consumer's offsets, with their {@linkplain OffsetsAtBrokers#baseline baselines}. It is written
 * oneway, and a failure is only logged. A baseline never precedes the copy of its offset, or the older copy would look
 * like a reset. Thread-safe.
 */
final class BrokerCopy {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    private record Copied(long offset, OffsetsAtBrokers target) {}

    private final String group;
    private final Supplier<Optional<OffsetsAtBrokers>> brokers;

    /** Sends the baseline after an acknowledgement, whose thread must not wait for a connection. */
    private final Executor background;

    /** Names of the brokers whose latest commit failed. Limits the log to one warning per outage. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    private final Map<MessageQueue, Copied> copied = new ConcurrentHashMap<>();
    private final Map<MessageQueue, Long> baselines = new ConcurrentHashMap<>();

    /** The queues that have a task in {@link #background}, so that each has at most one. */
    private final Set<MessageQueue> scheduled = ConcurrentHashMap.newKeySet();

    BrokerCopy(String group, Supplier<Optional<OffsetsAtBrokers>> brokers, Executor background) {
        this.group = group;
        this.brokers = brokers;
        this.background = background;
    }

    /** Records where the consumer resumes a queue. Only Tidemark's own offset is a baseline. */
    void resumed(MessageQueue mq, ResumePoint point) {
        copied.remove(mq);
        if (point.origin() == ResumePoint.Origin.STORED && point.offset() != QueueOffset.NONE) {
            baselines.put(mq, point.offset());
        } else {
            baselines.remove(mq);
        }
    }

    /** Makes an acknowledged offset the baseline at once, since the consumer may die before its next persist. Never blocks. */
    void acknowledged(MessageQueue mq, long offset) {
        Long before = baselines.put(mq, offset);
        Copied last = copied.get(mq);
        if (last != null && last.offset() == offset && !Long.valueOf(offset).equals(before) && scheduled.add(mq)) {
            background.execute(() -> {
                scheduled.remove(mq);
                try {
                    if (!failing.contains(mq.getBrokerName())) {
                        writeBaseline(last.target(), mq);
                    }
                } catch (MQClientException | RuntimeException e) {
                    LOG.debug("group={} {}: the baseline is left to the next persist", group, mq, e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }

    /** Sends the offsets. An unreachable broker costs one connection attempt, however many queues it has. */
    void write(Map<MessageQueue, Long> offsets) {
        if (!offsets.isEmpty()) {
            try {
                brokers.get().ifPresent(found -> write(found, offsets));
            } catch (BrokerLookup.UnknownConsumerException e) {
                LOG.debug("group={}: offsets are not copied to the brokers", group, e); // the lookup has warned
            }
        }
    }

    private void write(OffsetsAtBrokers target, Map<MessageQueue, Long> offsets) {
        Set<String> failed = new HashSet<>();
        for (Map.Entry<MessageQueue, Long> entry : offsets.entrySet()) {
            String broker = entry.getKey().getBrokerName();
            if (failed.contains(broker)) {
                continue;
            }
            try {
                target.commit(entry.getKey(), entry.getValue());
                failing.remove(broker);
                copied.put(entry.getKey(), new Copied(entry.getValue(), target));
                writeBaseline(target, entry.getKey());
            } catch (MQClientException | RuntimeException | LinkageError e) {
                failed.add(broker);
                if (failing.add(broker)) {
                    LOG.warn(
                            "group={} broker={}: cannot update the broker's copy of the offsets, so the broker may report"
                                    + " too much lag; retrying at every persist: {}",
                            group,
                            broker,
                            e.toString());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Holds the lock, so that an older baseline is never sent after a newer one. */
    private synchronized void writeBaseline(OffsetsAtBrokers target, MessageQueue mq)
            throws MQClientException, InterruptedException {
        Long baseline = baselines.get(mq);
        if (baseline != null) {
            target.commitBaseline(mq, baseline);
        }
    }
}
