package io.tidemark.core.protocol.lag;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a group does not read a queue's messages. Responses and the client's
 * API carry the {@link #token}, so that later versions can add causes.
 */
public enum LagCause {
    /**
     * Some queues are never read. RocketMQ assigns the topic's queues to all of the group's consumers, including consumers that do not
     * subscribe to the topic or are in broadcasting mode.
     *
     * <p>Give all consumers the same subscriptions, or use one group per topic.
     */
    MIXED_SUBSCRIPTIONS(1),
    /**
     * Some queues are never read. Several consumers have the same client id, so they all take the same queues, and no consumer takes the
     * remaining queues.
     *
     * <p>Give each consumer its own {@code instanceName}.
     */
    DUPLICATE_CLIENT_IDS(2),
    /**
     * A queue has had messages for 90 s, but no consumer of the group has ever committed an offset in that queue.
     *
     * <p>Look for an unused or blocked consumer. See "Fix never-read".
     */
    NEVER_READ(3),
    /**
     * The queue was reset, and no consumer has continued from the new offset yet.
     *
     * <p>See "Reset observations".
     */
    RESET_WAITING(4),
    /**
     * A message has waited for 30 s, because the group's running consumers no longer subscribe to the topic. The topic's messages still
     * count as lag. The alert "TidemarkGroupFarBehind" fires once a message has waited for 24 hours.
     *
     * <p>Subscribe to the topic again. If the group no longer needs the topic, run {@code tidemark offsets delete --group GROUP --topic
     * TOPIC --all-brokers --execute}.
     */
    UNSUBSCRIBED(5),
    /**
     * The topic's {@code readQueueNums} was lowered, or a slave was promoted before it had copied a new topic. So no consumer reads the
     * messages that remain in a removed queue. {@code groups describe -o json} counts those messages in the field {@code stranded}, not
     * as lag. {@code stranded} includes messages that the group's filter would exclude.
     *
     * <p>Create a missing topic again. Otherwise raise {@code readQueueNums} until the group has consumed those messages. The next time
     * you reduce a topic's queues, lower {@code writeQueueNums} first, and lower {@code readQueueNums} only after the groups have
     * consumed the remaining messages.
     */
    REMOVED_QUEUE(6),
    /**
     * The group shows no lag, but drops messages, because its consumers have different tag or SQL92 filters for one topic.
     *
     * <p>Align the filters, and recover the dropped messages. See "Fix mixed filters".
     */
    MIXED_FILTERS(7), // brokers report the filters instead of this code
    /**
     * The group cannot read the topic on one broker, because the subscription group does not exist there. That broker has
     * {@code autoCreateSubscriptionGroup=false}.
     *
     * <p>Create the group on that broker with {@code mqadmin updateSubGroup}.
     */
    GROUP_MISSING(8),
    /**
     * The group has {@code consumeEnable=false} on the broker. The status follows once its consumers have emptied their caches.
     *
     * <p>Run {@code mqadmin updateSubGroup} with {@code -s true}. Pass the group's other settings too, because that command resets
     * omitted settings to their defaults.
     * {@code mqadmin getConsumerConfig} shows them.
     */
    PAUSED(9),
    /**
     * The broker does not let the group read the topic.
     *
     * <p>Check that the topic's {@code perm} and the broker's {@code brokerPermission} allow reading. Also check whether
     * {@code forbiddenTable} in the broker's {@code config/subscriptionGroup.json} forbids this group to read the topic.
     */
    READ_FORBIDDEN(10),
    /**
     * The group's consumers broadcast, so they keep their offsets in their own files. Ignore the lag, which Tidemark measures from
     * offsets that the consumers do not use. Those offsets come from a reset, or from before the group began to broadcast.
     *
     * <p>Delete the unused offsets with {@code tidemark offsets delete --group GROUP --topic TOPIC --all-brokers --execute}.
     */
    BROADCASTING(11),
    /**
     * In the last hour, a consumer has continued from its own offset in spite of a reset of the queue.
     *
     * <p>See "Reset observations".
     */
    RESET_LOST(12),
    /**
     * An orderly consumer has died while it had the queue's lock, and the consumer that takes over the queue is waiting for that lock.
     *
     * <p>Wait. The waiting consumer gets the lock within 80 s.
     */
    STALE_LOCK(13);

    private final int code;
    private final String token = name().toLowerCase(Locale.ROOT).replace('_', '-');

    LagCause(int code) {
        this.code = code;
    }

    /** Returns the cause with this number, or null if only a later version knows it. */
    public static @Nullable LagCause ofCode(long code) {
        for (LagCause cause : values()) {
            if (cause.code == code) {
                return cause;
            }
        }
        return null;
    }

    /** Returns the cause with this name, or null if only a later version knows it. */
    public static @Nullable LagCause ofToken(String token) {
        for (LagCause cause : values()) {
            if (cause.token.equals(token)) {
                return cause;
            }
        }
        return null;
    }

    /** Returns the number in a queue report. */
    public int code() {
        return code;
    }

    /** Returns the name in a response, such as {@code reset-waiting}. */
    public String token() {
        return token;
    }

    /** Whether running consumers should read the queue, but none may have taken it. */
    public boolean isUnassigned() {
        return this == MIXED_SUBSCRIPTIONS
                || this == DUPLICATE_CLIENT_IDS
                || this == NEVER_READ
                || this == GROUP_MISSING;
    }

    /** Whether an operator has told the broker to reject the group's reads. */
    public boolean isRestriction() {
        return this == PAUSED || this == READ_FORBIDDEN;
    }

    /** Whether the queue's messages stay unread, or are not read again as ordered, although its status is healthy. */
    public boolean isAbandoned() {
        return this == UNSUBSCRIBED || this == REMOVED_QUEUE || this == RESET_LOST;
    }
}
