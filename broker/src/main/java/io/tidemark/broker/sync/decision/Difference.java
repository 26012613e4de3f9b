package io.tidemark.broker.sync.decision;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How a broker's offset of one position relates to Tidemark's. A missing offset is below every other. */
public enum Difference {
    NONE,
    /** Tidemark's offset is higher and later. */
    BEHIND,
    /** Tidemark's offset is lower and later: the position was reset or deleted. */
    RESET,
    /** The broker's offset is higher, and no reset lies between them. */
    AHEAD,
    /** Nothing shows which offset is later, so the broker keeps its own. */
    DOUBT;

    /** @param onlyProgress whether Tidemark has no reset of the position that the broker lacks */
    static Difference of(Decision decision, boolean onlyProgress, @Nullable Long own, @Nullable Long stored) {
        if (Objects.equals(own, stored)) {
            return NONE;
        }
        if (stored != null && (own == null || own < stored)) {
            return decision.takes(own, stored) ? BEHIND : DOUBT;
        }
        return decision == Decision.LOAD ? RESET : onlyProgress ? AHEAD : DOUBT;
    }

    public boolean isTaken() {
        return this == BEHIND || this == RESET;
    }
}
