package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.QueueOffset.NONE;

import io.tidemark.client.BusyException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.rocketmq.ResumePoint.Origin;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The choice of where a consumer resumes a queue. Tidemark's offset wins if it lies within the queue. Otherwise the consumer
 * resumes no later than it would with RocketMQ's own store. Thread-safe; blocks on Tidemark and on the broker.
 */
final class ResumePolicy {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    private final String group;
    private final ClusterOffsets cluster;
    private final Supplier<Optional<BrokerOffsets>> brokers;

    ResumePolicy(String group, ClusterOffsets cluster, Supplier<Optional<BrokerOffsets>> brokers) {
        this.group = group;
        this.cluster = cluster;
        this.brokers = brokers;
    }

    /**
     * Reads the position, which releases a reset's hold, and chooses the offset.
     *
     * @throws TidemarkException if Tidemark's offset cannot be read and the broker's cannot stand in for it
     * @throws MQClientException if the broker cannot be reached
     */
    ResumePoint choose(MessageQueue mq, PositionKey key) throws TidemarkException, MQClientException {
        BrokerOffsets broker = brokers.get().orElse(null);
        if (broker == null) {
            return new ResumePoint(cluster.takeOver(key).orElse(NONE), Origin.STORED);
        }
        // Read the broker first: reading Tidemark releases a reset's hold, which must stay if the consumer cannot start
        // anyway.
        long copy = broker.offset(mq);
        Optional<Long> stored;
        try {
            stored = cluster.takeOver(key);
        } catch (UnavailableException | OutcomeUnknownException | BusyException e) {
            if (copy == NONE) {
                throw e;
            }
            long offset = withinQueue(broker, mq, copy);
            LOG.warn(
                    "group={} {}: cannot read Tidemark's offset, resuming at offset={} from the broker: {}",
                    group,
                    mq,
                    offset,
                    e.toString());
            return new ResumePoint(offset, Origin.SUBSTITUTE);
        }
        if (stored.isPresent()) {
            return checked(broker, mq, stored.get(), copy);
        }
        return copy == NONE ? ResumePoint.NONE : new ResumePoint(withinQueue(broker, mq, copy), Origin.ADOPTED);
    }

    private ResumePoint checked(BrokerOffsets broker, MessageQueue mq, long stored, long copy)
            throws MQClientException {
        // The end is read after the offset. In the other order, a former owner's commit could appear to be beyond the
        // end.
        long end = endOrNone(broker, mq);
        if (end == NONE && copy != NONE && copy < stored) {
            return new ResumePoint(copy, Origin.SUBSTITUTE);
        }
        if (end != NONE && stored > end) {
            // Not the end itself: the messages before it may have been written after the loss.
            long resumed = copy != NONE && copy <= end ? copy : broker.start(mq);
            warnBeyondEnd(mq, "Tidemark's", stored, end, resumed);
            return new ResumePoint(resumed, Origin.CORRECTED);
        }
        if (Math.max(copy, 0) != stored) {
            warnOfDisagreement(mq, stored, copy);
        }
        return new ResumePoint(stored, Origin.STORED);
    }

    /** Returns the broker's offset, or the queue's start if that offset is beyond the end. */
    private long withinQueue(BrokerOffsets broker, MessageQueue mq, long copy) throws MQClientException {
        long end = endOrNone(broker, mq);
        if (end == NONE || copy <= end) {
            return copy;
        }
        long start = broker.start(mq);
        warnBeyondEnd(mq, "the broker's", copy, end, start);
        return start;
    }

    /** Tolerates a missing master, because consumers can still read from a slave. */
    private long endOrNone(BrokerOffsets broker, MessageQueue mq) {
        try {
            return broker.end(mq);
        } catch (MQClientException e) {
            LOG.warn(
                    "group={} {}: cannot read the queue's end from the master, resuming no later than the broker's"
                            + " offset: {}",
                    group,
                    mq,
                    e.toString());
            return NONE;
        }
    }

    private void warnBeyondEnd(MessageQueue mq, String whose, long offset, long end, long resumed) {
        LOG.warn(
                "group={} {}: {} offset={} is beyond the queue's end={}; the topic may have been re-created, or the"
                        + " broker may have lost messages. Resuming at offset={}",
                group,
                mq,
                whose,
                offset,
                end,
                resumed);
    }

    /** A reset on the broker looks exactly like a copy that is out of date, so only an operator can choose the broker's offset. */
    private void warnOfDisagreement(MessageQueue mq, long stored, long copy) {
        LOG.warn(
                "group={} {}: resuming at Tidemark's offset={}, but the broker has offset={}. This is expected after a"
                        + " crash, a rebalance under load or a reset in Tidemark. If the group was reset on the broker, the"
                        + " topic was re-created or the broker lost messages, run `tidemark offsets reset --group '{}' --topic '{}'"
                        + " --broker '{}' --queue {} --to-offset {} --execute` and restart the consumer",
                group,
                mq,
                stored,
                copy == NONE ? "none" : copy,
                group,
                mq.getTopic(),
                mq.getBrokerName(),
                mq.getQueueId(),
                Math.max(copy, 0));
    }
}
