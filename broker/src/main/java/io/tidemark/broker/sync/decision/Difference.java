package io.tidemark.broker.sync.decision;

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

    /** Whether Tidemark's offset is the later one. */
    public boolean isLater() {
        return this == BEHIND || this == RESET;
    }
}
