package io.tidemark.broker.wire;

import org.jspecify.annotations.Nullable;

/** What a broker has seen of a position's reset, with its number in a queue report. */
public enum ResetSign {
    /** No consumer that is still connected has pulled or committed since the reset. */
    NO_CONSUMER(1, QueueCause.RESET_WAITING),
    /** The same, and none of the group's running consumers subscribes to the topic. */
    NOT_SUBSCRIBED(2, QueueCause.RESET_WAITING),
    /** A consumer commits an old offset, and has not pulled. */
    NOT_PULLING(3, QueueCause.RESET_WAITING),
    /** A Java push consumer was sent request 220, and has not queried yet. */
    PAUSING(4, QueueCause.RESET_WAITING),
    /** A consumer has pulled, but not from the target. */
    NOT_CONTINUED(5, QueueCause.RESET_WAITING),
    /** A consumer has pulled from the target, and may still commit an old offset. */
    DRAINING(6, QueueCause.RESET_WAITING),
    /** A consumer that had a backlog has pulled from the target, and has not committed the message there. */
    UNMOVED(7, QueueCause.RESET_WAITING),
    CONTINUED(8, QueueCause.RESET_FOLLOWED),
    /** The same for a reset that the broker has loaded, and so may not have seen all requests since. */
    CONTINUED_AFTER_LOAD(9, QueueCause.RESET_FOLLOWED),
    /** An application has pulled from the target, and has then jumped to an offset of its own. */
    SOUGHT(10, null),
    /** A consumer is at or past the target, but the broker has seen it neither jump there nor pull the messages before. */
    UNSEEN(11, null),
    /** A consumer has gone on from its old offset. */
    IGNORED(12, QueueCause.RESET_LOST),
    /** A program that chooses its offsets has committed one, without a pull from the target. */
    OWN_OFFSET(13, QueueCause.RESET_LOST),
    /** A consumer has pulled messages that it was to skip, and has passed the target by itself. */
    PASSED(14, QueueCause.RESET_LOST),
    /** An application that chooses its offsets has pulled from another one, and has not committed yet. */
    CHOOSING(15, QueueCause.RESET_WAITING),
    /** An instance of a broadcasting group has pulled from the target. Each of the others has its own offsets. */
    ONE_INSTANCE(16, null),
    /** A lite pull consumer has fetched a replay, and keeps committing its old offset. It has finished the replay, or has not begun it. */
    OLD_OFFSET(17, null),
    /** A lite pull consumer has continued from a skip's target, but had already fetched messages before it. */
    CONTINUED_WITH_CACHE(18, QueueCause.RESET_FOLLOWED),
    /** RocketMQ has thrown each time that the broker tried to apply the reset. */
    FAILED(19, QueueCause.RESET_LOST);

    final int code;

    /** Null if the broker cannot tell whether the reset has had its effect. */
    public final @Nullable QueueCause cause;

    ResetSign(int code, @Nullable QueueCause cause) {
        this.code = code;
        this.cause = cause;
    }
}
