package io.tidemark.core.protocol.lag;

import static io.tidemark.core.protocol.lag.ResetState.CHOSEN;
import static io.tidemark.core.protocol.lag.ResetState.FOLLOWED;
import static io.tidemark.core.protocol.lag.ResetState.LOST;
import static io.tidemark.core.protocol.lag.ResetState.UNVERIFIED;
import static io.tidemark.core.protocol.lag.ResetState.WAITING;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a broker has seen of a position's reset, from which its {@link ResetState} follows. Responses
 * and the client's API carry the {@link #token}, so that later versions can add more.
 */
public enum ResetObservation {
    /**
     * No running consumer has pulled or committed since the reset.
     *
     * <p>Start the group's consumers.
     */
    NO_CONSUMER(1, WAITING),
    /**
     * The group's running consumers do not read this topic.
     *
     * <p>Check the topic and the group.
     */
    NOT_SUBSCRIBED(2, WAITING),
    /**
     * A consumer commits its old offset, and has not pulled. It stops pulling while its cache is full.
     *
     * <p>Restart the consumer if it hangs in a message, or keeps failing one.
     */
    NOT_PULLING(3, WAITING),
    /**
     * A Java push consumer was sent the reset, and pauses for 10 s for each reset topic on each broker.
     *
     * <p>Wait.
     */
    PAUSING(4, WAITING),
    /**
     * A consumer has pulled or was sent the reset, but has not pulled from the new offset.
     *
     * <p>Restart the consumer if that lasts for two minutes.
     */
    NOT_CONTINUED(5, WAITING),
    /**
     * A consumer has pulled from the new offset, but may still commit offsets from before the reset.
     *
     * <p>Wait for up to 20 s.
     */
    DRAINING(6, WAITING),
    /**
     * A consumer that had a backlog has pulled from the new offset, but has not committed the message there.
     *
     * <p>Restart the consumer if it hangs in a message from before the reset.
     */
    UNMOVED(7, WAITING),
    /**
     * A consumer has pulled or popped from the new offset.
     *
     * <p>Nothing.
     */
    CONTINUED(8, FOLLOWED),
    /**
     * A consumer has continued from the new offset, but the broker has restarted, failed over or reconnected since the reset. It cannot
     * tell what the group read meanwhile.
     *
     * <p>Nothing.
     */
    CONTINUED_AFTER_LOAD(9, FOLLOWED),
    /**
     * An application has pulled from the new offset, and has then called {@code seek}. It may not have processed the messages in between.
     *
     * <p>If the application should follow resets, remove the {@code seek}.
     */
    SOUGHT(10, CHOSEN),
    /**
     * A consumer is at or past the new offset, but the broker was away, or did not see it jump there. It may have read the messages that
     * it was supposed to skip, or have missed those that it should have read again.
     *
     * <p>Check in the application.
     */
    UNSEEN(11, UNVERIFIED),
    /**
     * A consumer was told the new offset, and has continued from its old one.
     *
     * <p>Stop the group's consumers, reset the affected queues again, and start the consumers.
     */
    IGNORED(12, LOST),
    /**
     * An application that calls {@code seek} or {@code assign}, or broadcasts, has committed its own offset without a pull from the new
     * one.
     *
     * <p>Change the offset in the application. For a broadcasting group, stop each consumer and edit its {@code offsets.json}.
     */
    OWN_OFFSET(13, LOST),
    /**
     * A consumer has pulled messages that it was supposed to skip, and has passed the new offset by itself.
     *
     * <p>Nothing.
     */
    PASSED(14, LOST),
    /**
     * An application that chooses its own offsets pulls from another offset.
     *
     * <p>Change the offset in the application.
     */
    CHOOSING(15, WAITING),
    /**
     * An instance of a broadcasting group has pulled from the new offset. The other instances keep their own offsets.
     *
     * <p>Stop each other instance, and edit its {@code offsets.json}.
     */
    ONE_INSTANCE(16, UNVERIFIED),
    /**
     * After a reset to a lower offset, a lite pull consumer has fetched the messages again. 20 s later, it still commits the same offset
     * as before the reset. The broker cannot tell whether the application has processed all of those messages again, or none of them.
     *
     * <p>Check whether the application is stuck on a message. If it is, stop the consumer, reset the affected queues again, and start the
     * consumer.
     */
    OLD_OFFSET(17, UNVERIFIED),
    /**
     * After a reset to a higher offset, a lite pull consumer has pulled from the new offset. Some of the skipped messages were already in
     * its cache, so the application still receives those messages.
     *
     * <p>To drop the messages that are still in the cache, restart the consumer.
     */
    CONTINUED_WITH_CACHE(18, FOLLOWED),
    /**
     * The broker could not apply the reset, because RocketMQ threw an exception. The group keeps its old offset.
     *
     * <p>Find the exception in the broker's log, and reset only the affected queues again.
     */
    FAILED(19, LOST);

    private final int code;
    private final ResetState state;

    ResetObservation(int code, ResetState state) {
        this.code = code;
        this.state = state;
    }

    /** Returns the observation with this number in a queue report, or null if it is unknown. */
    public static @Nullable ResetObservation ofCode(long code) {
        return Arrays.stream(values())
                .filter(seen -> seen.code == code)
                .findFirst()
                .orElse(null);
    }

    /** Returns the observation with this name in a response, or null if it is absent or unknown. */
    public static @Nullable ResetObservation ofToken(@Nullable String token) {
        return Arrays.stream(values())
                .filter(seen -> seen.token().equals(token))
                .findFirst()
                .orElse(null);
    }

    /** Returns the number in a queue report. */
    public int code() {
        return code;
    }

    public ResetState state() {
        return state;
    }

    /** Returns the name in a response, such as {@code not-pulling}. */
    public String token() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
