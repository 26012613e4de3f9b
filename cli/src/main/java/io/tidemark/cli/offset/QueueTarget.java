package io.tidemark.cli.offset;

import io.tidemark.client.BrokerQueues;
import io.tidemark.client.TidemarkException;
import java.time.Instant;

/**
 * A reset's target whose offset must be looked up on the queue's broker.
 *
 * @param option the option that the user gave
 * @param meaning the target in words
 * @param isTime whether the target is a time, which can be outside the messages that a queue has
 */
record QueueTarget(String option, String meaning, boolean isTime, Lookup lookup) {

    /** Asks a broker for the target's offset in one queue. */
    interface Lookup {
        long offset(BrokerQueues broker, String topic, int queueId) throws TidemarkException;
    }

    static QueueTarget at(String option, Instant time) {
        return new QueueTarget(
                option,
                "the first message stored at or after " + time,
                true,
                (broker, topic, queueId) -> broker.offsetAt(topic, queueId, time));
    }
}
