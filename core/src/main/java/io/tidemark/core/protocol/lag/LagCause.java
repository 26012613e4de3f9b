package io.tidemark.core.protocol.lag;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a group does not read a queue's messages; docs/reference/codes.md explains each. Responses and the client's
 * API carry the {@link #token}, so that later versions can add causes.
 */
public enum LagCause {
    MIXED_SUBSCRIPTIONS(1),
    DUPLICATE_CLIENT_IDS(2),
    NEVER_READ(3),
    RESET_WAITING(4),
    UNSUBSCRIBED(5),
    REMOVED_QUEUE(6),
    /** Brokers report the filters instead of this code. */
    MIXED_FILTERS(7),
    GROUP_MISSING(8),
    PAUSED(9),
    READ_FORBIDDEN(10),
    BROADCASTING(11),
    RESET_LOST(12),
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
