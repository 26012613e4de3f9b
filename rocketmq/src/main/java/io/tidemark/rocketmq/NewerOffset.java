package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.QueueOffset.NONE;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Instant;
import java.util.Optional;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the broker's offset is newer than Tidemark's. Blocks on Tidemark and on the broker.
 *
 * <p>The two offsets alone cannot show that: a reset to 40 and a stale copy of 40 are the same number. Nor can the
 * broker's start time, because a broker may restart after a reset, and a promoted slave has not restarted. So the store
 * keeps a {@linkplain OffsetsAtBrokers#baseline baseline} in the same row of the broker's table. A stale copy has a stale
 * baseline, but a reset or a commit that Tidemark missed leaves the baseline equal to Tidemark's offset.
 */
final class NewerOffset {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    private final ClusterOffsets cluster;
    private final OffsetsAtBrokers broker;
    private final MessageQueue mq;
    private final PositionKey key;
    private final StoredOffset stored;

    NewerOffset(
            ClusterOffsets cluster, OffsetsAtBrokers broker, MessageQueue mq, PositionKey key, StoredOffset stored) {
        this.cluster = cluster;
        this.broker = broker;
        this.mq = mq;
        this.key = key;
        this.stored = stored;
    }

    /** Returns the broker's offset if it is newer than Tidemark's and not beyond the queue's end. */
    Optional<Long> ofBroker(long end) throws TidemarkException, MQClientException {
        long baseline = broker.baseline(mq);
        // Read after the baseline, because a former owner writes them in the other order.
        long copy = broker.offset(mq);
        return copy != NONE && copy != stored.offset() && copy <= end && isNewer(copy, baseline)
                ? Optional.of(copy)
                : Optional.empty();
    }

    private boolean isNewer(long copy, long baseline) throws TidemarkException {
        if (copy < baseline && copy < stored.offset()) {
            // The broker's offset was moved back. If Tidemark's was changed too, the lower one skips nothing.
            return true;
        }
        if (stored.mayBeReset()) {
            return false;
        }
        if (baseline == stored.offset()) {
            return true;
        }
        if (copy > stored.offset()) {
            // A baseline above Tidemark's offset is from before a rewind, and such a copy would skip the replay.
            // A lower one only lacks the last acknowledgement.
            return baseline < stored.offset() && !wasSetByOperator();
        }
        // A broker also returns 0 for an offset that it has lost, or that a promoted slave never had.
        return baseline == NONE && copy > 0 && hasRunSinceCommit() && !wasSetByOperator();
    }

    private boolean wasSetByOperator() throws TidemarkException {
        Optional<Instant> lastMove = stored.lastMove();
        return lastMove.isPresent()
                && cluster.operatorsMove(new Position(key, stored.offset()), lastMove.get())
                        .isPresent();
    }

    /** Returns false if a restart may explain a lower offset. A failover still may, but then messages only repeat. */
    private boolean hasRunSinceCommit() {
        try {
            return stored.lastMove().isPresent()
                    && broker.bootMillis(mq).orElse(0L)
                            < stored.lastMove().get().toEpochMilli();
        } catch (MQClientException e) {
            LOG.warn(
                    "{}: cannot read the broker's start time, so its lower offset counts as a reset: {}",
                    mq,
                    e.toString());
            return true;
        }
    }
}
