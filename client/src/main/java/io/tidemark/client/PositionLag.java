package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One position's status and lag. A value that comes from the broker is empty without a recent report. */
public sealed interface PositionLag permits Results.QueueLag {

    /** Returns the position. */
    PositionKey key();

    /** Returns the next message to read. */
    long offset();

    /** Returns whether the position was reset and no consumer has read it since, see {@link HeldException}. */
    boolean held();

    /** Returns when this position's offset last changed, or empty if that is unknown. */
    Optional<Instant> lastMove();

    /** Returns the status. */
    GroupStatus status();

    /** Returns the offset of the queue's oldest message. */
    Optional<Long> queueStart();

    /** Returns the offset after the queue's newest message. */
    Optional<Long> queueEnd();

    /** Returns the number of unconsumed messages. */
    Optional<Long> lag();

    /** Returns the age of the oldest unconsumed message. */
    Optional<Duration> lagTime();

    /** Returns the time since the broker reported the queue. */
    Optional<Duration> reportAge();

    /**
     * Returns for how long a broker has not reported, if that makes the status unknown. {@link #status} is then only the
     * last known one.
     */
    Optional<Duration> unknownFor();

    /** Returns the current or last known status. Empty if the status is unknown and the node has restarted since. */
    Optional<GroupStatus> lastKnownStatus();

    /** Returns the number of the group's connected consumers, or empty if it is unknown. */
    Optional<Long> consumers();

    /** Returns the number of messages that were recently deleted before the group read them, or empty if it is unknown. */
    Optional<Long> expired();

    /** Returns the id of the consumer that last had the queue, if the position has lag. The consumer chose this text. */
    Optional<String> client();

    /** Returns that consumer's address, as the broker sees it. */
    Optional<String> clientAddress();

    /**
     * Returns why the group does not read its messages, if that is known, such as {@code mixed-filters} or {@code paused}.
     * docs/reference/codes.md lists the causes. Newer nodes may add more.
     */
    Optional<String> cause();

    /** Returns the number of unread messages if the queue is not readable and has any. They are not in {@link #lag}. */
    Optional<Long> stranded();

    /** Returns how many messages of the lag have been read but not committed, or empty if none are known to be. */
    Optional<Long> uncommitted();

    /**
     * Returns the most messages that a skip of the waiting message would make the consumer process again. Empty unless that
     * message is known to be what blocks the queue.
     */
    Optional<Long> skipRepeats();

    /** Returns the different filters of the topic's consumers, or an empty list if they agree. The consumers chose these texts. */
    List<String> filters();

    /**
     * Returns what has become of the position's latest reset: {@code waiting}, {@code followed}, {@code lost}, {@code chosen} or
     * {@code unverified}. Newer nodes may add more.
     * Empty if there is no recent reset, or the node or the broker's plug-in is too old to know.
     */
    Optional<String> reset();

    /** Returns the id of the consumer for which the reset waits, or which has lost it. The consumer chose this text. */
    Optional<String> resetClient();

    /** Returns that consumer's address, as the broker sees it. */
    Optional<String> resetClientAddress();

    /** Returns the code of what the broker has seen of the reset, such as {@code not-pulling}. Newer nodes may add more. */
    Optional<String> resetObservation();

    /** Returns the offset to which the position was reset, if the broker has reported an observation. */
    Optional<Long> resetTarget();

    /** Returns the position's offset before a reset that a consumer has pulled from, if the broker knows it. */
    Optional<Long> resetFrom();

    /** Returns the offset of its own that the consumer has committed or chosen. */
    Optional<Long> resetConsumerOffset();
}
