package io.tidemark.core.protocol.lag;

/** The order of a lag listing. Ties are ordered by name. */
public enum LagOrder {
    NAME,
    /** The highest lag first; unknown lag last. */
    LAG,
    /** The most {@linkplain GroupStatus#severity severe} status first, then as {@link #LAG}. An unknown status, dead letters and expired messages rank at least as {@code LAGGING}. */
    WORST
}
