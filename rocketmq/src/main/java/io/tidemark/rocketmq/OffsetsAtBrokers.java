package io.tidemark.rocketmq;

import java.util.Optional;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;

/** One group's offsets at RocketMQ's brokers, and the bounds of the brokers' queues. Thread-safe. */
interface OffsetsAtBrokers {

    /**
     * Returns the offset at which RocketMQ's own store would resume, or {@link QueueOffset#NONE}. A broker without an offset
     * returns 0 for a queue whose first message is still in its memory.
     */
    long offset(MessageQueue mq) throws MQClientException;

    /**
     * Returns the last offset that Tidemark had acknowledged, as far as this broker's table knows, or
     * {@link QueueOffset#NONE}. The broker saves and replicates it with the group's offset, but no reset changes it.
     */
    long baseline(MessageQueue mq) throws MQClientException;

    /** Returns the offset of the oldest message that the master keeps. */
    long start(MessageQueue mq) throws MQClientException;

    /** Returns the offset after the master's newest message. */
    long end(MessageQueue mq) throws MQClientException;

    /**
     * Returns the offset of the first message that the master stored at or after this time, or the queue's end. RocketMQ
     * 4 may return an earlier offset: it finds the nearest message, in an index file chosen by its modification time.
     */
    long offsetAt(MessageQueue mq, long timeMillis) throws MQClientException;

    /**
     * Pulls one message and returns when it was stored. Returns empty if the broker redirects the pull to another offset.
     * RocketMQ 5 delivers a reset of the group that way, to the first pull only.
     */
    Optional<Long> storeMillis(MessageQueue mq, long offset) throws MQClientException;

    /** Returns when the oldest message that the master keeps was stored, or a negative number if there is none. */
    long firstStoreMillis(MessageQueue mq) throws MQClientException;

    /** Returns when the master's process started, by its own clock, or empty if the master does not report it. */
    Optional<Long> bootMillis(MessageQueue mq) throws MQClientException;

    /** Returns whether the consumer starts at this queue's end if it finds no offset. */
    boolean startsAtEnd(MessageQueue mq);

    /** Commits an offset oneway. Waits only for a connection to the broker. */
    void commit(MessageQueue mq, long offset) throws MQClientException, InterruptedException;

    /** As {@link #commit}, for the {@link #baseline}. */
    void commitBaseline(MessageQueue mq, long offset) throws MQClientException, InterruptedException;
}
