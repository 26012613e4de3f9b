package io.tidemark.rocketmq;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The brokers' copy of a consumer's offsets, from which RocketMQ's tools and dashboards compute lag. It is written oneway, and
 * a failure is only logged. Thread-safe.
 */
final class BrokerCopy {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    private final String group;
    private final Supplier<Optional<BrokerOffsets>> brokers;

    /** Names of the brokers whose latest commit failed. Limits the log to one warning per outage. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    BrokerCopy(String group, Supplier<Optional<BrokerOffsets>> brokers) {
        this.group = group;
        this.brokers = brokers;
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

    private void write(BrokerOffsets target, Map<MessageQueue, Long> offsets) {
        Set<String> failed = new HashSet<>();
        for (Map.Entry<MessageQueue, Long> entry : offsets.entrySet()) {
            String broker = entry.getKey().getBrokerName();
            if (failed.contains(broker)) {
                continue;
            }
            try {
                target.commit(entry.getKey(), entry.getValue());
                failing.remove(broker);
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
}
