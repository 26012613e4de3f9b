package io.tidemark.client;

import io.tidemark.core.protocol.lag.GroupStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A group's status and total lag. */
public sealed interface GroupLag permits Results.Group {

    /** Returns the group's name and totals. */
    GroupSummary summary();

    /** Returns the worst status of the group's positions. */
    GroupStatus status();

    /** Returns the number of unconsumed messages, or empty if no broker has reported the group's queues recently. */
    Optional<Long> lag();

    /** Returns the number of positions whose lag is unknown. If there are any, {@link #lag} is a lower bound. */
    long unknownPositions();

    /** Returns the age of the oldest unconsumed message, or empty if it is unknown. */
    Optional<Duration> lagTime();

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

    /** Returns the number of messages that have ever entered the group's dead-letter queues, or empty if it is unknown. */
    Optional<Long> deadLetters();

    /** Returns the mean rate of dead letters in the last 5 minutes, rounded up, or empty if it is unknown. */
    Optional<Long> deadLettersPerMinute();

    /** Returns each {@linkplain PositionLag#cause cause} of the group's queues, with up to 10 of its topics. */
    Map<String, List<String>> causes();

    /** Returns the number of unread messages in queues that are not readable, or empty if none are known. */
    Optional<Long> stranded();

    /** Returns how many messages of the lag have been read but not committed, or empty if none are known to be. */
    Optional<Long> uncommitted();

    /** Returns the messages per second that entered all of the group's queues in the last 30 to 60 s, if that is known. */
    Optional<Double> inPerSecond();

    /** Returns the messages per second that the group read in that time, if that is known. */
    Optional<Double> outPerSecond();

    /** Returns the time until no message is unread at those rates. Empty if they are unknown, or the group does not catch up. */
    Optional<Duration> catchUpTime();

    /** Returns the share of retries and dead letters among the messages that the group gets, if it is at least 25 %. */
    Optional<Integer> retriedPercent();

    /** Returns whether {@code tidemark status} and the web page warn of the group. They do not once it has been stopped for an hour. */
    boolean needsAttention();
}
