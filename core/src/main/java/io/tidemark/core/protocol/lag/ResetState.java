package io.tidemark.core.protocol.lag;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a position's latest reset. A queue report has the state in the place of a {@link LagCause}. Responses
 * and the client's API carry the {@link #token}, so that later versions can add states.
 */
public enum ResetState {
    WAITING(LagCause.RESET_WAITING.code()),
    LOST(LagCause.RESET_LOST.code()),
    /** No cause has this code. */
    FOLLOWED(14),
    /** An application has pulled from the new offset, and has then jumped to one of its own. Only an observation gives this state. */
    CHOSEN(-1),
    /** The broker cannot tell whether the consumer has jumped to the new offset. Only an observation gives this state. */
    UNVERIFIED(-1);

    private final int code;

    ResetState(int code) {
        this.code = code;
    }

    /** Returns the state with this number in a queue report, or null if the number means something else. */
    public static @Nullable ResetState ofCode(long code) {
        for (ResetState state : values()) {
            if (state.code == code) {
                return state;
            }
        }
        return null;
    }

    /**
     * Returns the state of a position in a response, or null if it is unknown.
     *
     * @param token null if the node gives no state, as in a summary. The hold and the cause then decide
     */
    public static @Nullable ResetState of(@Nullable String token, boolean held, @Nullable String cause) {
        if (token == null) {
            LagCause known = cause == null ? null : LagCause.ofToken(cause);
            return held ? WAITING : known == null ? null : ofCode(known.code());
        }
        for (ResetState state : values()) {
            if (state.token().equals(token)) {
                return state;
            }
        }
        return null;
    }

    /** Returns the name in a response, such as {@code waiting}. */
    public String token() {
        return name().toLowerCase(Locale.ROOT);
    }
}
