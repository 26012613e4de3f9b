package io.tidemark.core.protocol.verdict;

/** Whether a broker's next failover would resume from Tidemark's offsets. */
public enum Verdict {
    PROTECTED,
    UNPROTECTED,
    /** A report is missing. Treat this like {@link #UNPROTECTED} unless it ends within seconds. */
    UNKNOWN
}
