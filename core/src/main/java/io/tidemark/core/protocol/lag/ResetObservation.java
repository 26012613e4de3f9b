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
 * What a broker has seen of a position's reset, from which its {@link ResetState} follows. docs/reference/codes.md defines each. Responses
 * and the client's API carry the {@link #token}, so that later versions can add more.
 */
public enum ResetObservation {
    NO_CONSUMER(1, WAITING),
    NOT_SUBSCRIBED(2, WAITING),
    NOT_PULLING(3, WAITING),
    PAUSING(4, WAITING),
    NOT_CONTINUED(5, WAITING),
    DRAINING(6, WAITING),
    UNMOVED(7, WAITING),
    CONTINUED(8, FOLLOWED),
    CONTINUED_AFTER_LOAD(9, FOLLOWED),
    SOUGHT(10, CHOSEN),
    UNSEEN(11, UNVERIFIED),
    IGNORED(12, LOST),
    OWN_OFFSET(13, LOST),
    PASSED(14, LOST),
    CHOOSING(15, WAITING),
    ONE_INSTANCE(16, UNVERIFIED),
    OLD_OFFSET(17, UNVERIFIED),
    CONTINUED_WITH_CACHE(18, FOLLOWED);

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
