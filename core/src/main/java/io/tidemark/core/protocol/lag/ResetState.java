package io.tidemark.core.protocol.lag;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a position's latest reset. A queue report has the state in the place of a {@link LagCause}. Responses
 * and the client's API carry the {@link #token}, so that later versions can add states.
 */
public enum ResetState {
    /** A consumer has not continued from the new offset yet. Do not reset again. */
    WAITING(LagCause.RESET_WAITING.code()),
    /**
     * A consumer has not used the new offset, and has continued from where it was or from an offset that its application chose. The state
     * is shown for an hour.
     */
    LOST(LagCause.RESET_LOST.code()),
    /** A consumer has continued from the new offset. The state is shown for 10 minutes. */
    FOLLOWED(14), // no cause has this code
    /** An application has pulled from the new offset, and has then called {@code seek} to go elsewhere. */
    CHOSEN(-1),
    /** The broker cannot tell how a consumer has come to the new offset, or whether all consumers have. */
    UNVERIFIED(-1);

    /** -1 for a state that only an observation gives. */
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
