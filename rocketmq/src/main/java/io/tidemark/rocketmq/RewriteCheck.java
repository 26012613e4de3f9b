package io.tidemark.rocketmq;

import java.time.Instant;
import java.util.Optional;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Detects that a queue was rewritten below a committed offset, because its topic was re-created or its broker lost the
 * tail of its log. A consumer cannot have consumed a message that was stored after its commit. Blocks on the broker.
 *
 * <p>It searches by time first, and pulls a message only as proof, because a 5.x broker delivers a pending reset to the
 * first pull only. Detection uses the latest possible time of the commit, or every handover of a busy queue would re-read
 * two seconds. The resume point uses the earliest.
 */
final class RewriteCheck {

    /** How far the clocks of the broker and of Tidemark's leader may differ. */
    private static final long SKEW_MILLIS = 1_000;

    private static final long GRANULARITY_MILLIS = 1_000;

    /** What the store times of the messages before the offset show. */
    enum Finding {
        /** The messages are older than the commit, or nothing indicates otherwise. */
        INTACT,
        /** The messages are not the ones that were consumed. */
        REWRITTEN,
        /**
         * The queue's first message is so close to the commit that the times cannot show which came first, and the broker
         * has dropped the group's offset without a restart, or never had one.
         */
        MAYBE_RECREATED,
        /** The broker redirected the read of a message. It does that once for a reset, and then forgets the reset. */
        REDIRECTED
    }

    private final OffsetsAtBrokers broker;
    private final MessageQueue mq;

    /** The commit was made between these two times, by the broker's clock. */
    private final long earliestMillis;

    private final long latestMillis;

    RewriteCheck(OffsetsAtBrokers broker, MessageQueue mq, Instant lastMove) {
        this.broker = broker;
        this.mq = mq;
        this.earliestMillis = lastMove.toEpochMilli() - SKEW_MILLIS;
        this.latestMillis = lastMove.toEpochMilli() + GRANULARITY_MILLIS + SKEW_MILLIS;
    }

    /**
     * Checks an offset that is not beyond the queue's end.
     *
     * @param copy the broker's offset, or {@link QueueOffset#NONE}
     */
    Finding check(long stored, long copy) throws MQClientException {
        if (stored == 0) {
            return Finding.INTACT;
        }
        if (broker.offsetAt(mq, latestMillis) < stored) {
            // A search of a queue whose messages have all expired returns 0.
            if (stored <= broker.start(mq)) {
                return Finding.INTACT;
            }
            // A 4.9 broker's search can return an older message, so only the message's own time is proof.
            Optional<Long> lastMillis = broker.storeMillis(mq, stored - 1);
            if (lastMillis.isEmpty()) {
                return Finding.REDIRECTED;
            }
            if (lastMillis.get() >= latestMillis) {
                return Finding.REWRITTEN;
            }
        }
        boolean maybeRecreated = copy <= 0
                && broker.firstStoreMillis(mq) >= earliestMillis
                && broker.start(mq) == 0
                && broker.bootMillis(mq).orElse(0L) < earliestMillis;
        return maybeRecreated ? Finding.MAYBE_RECREATED : Finding.INTACT;
    }

    /** Returns an offset that is not after the first message stored since the commit. */
    long firstSinceCommit() throws MQClientException {
        return Math.max(broker.offsetAt(mq, earliestMillis), broker.start(mq));
    }
}
