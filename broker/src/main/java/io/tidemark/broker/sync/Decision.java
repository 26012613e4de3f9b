package io.tidemark.broker.sync;

import org.jspecify.annotations.Nullable;

/**
 * What a broker does with the offsets that Tidemark has for it. {@link #of} is the whole rule: the broker takes an offset
 * only with proof that it refers to this broker's log and is later than the broker's own.
 */
enum Decision {
    /** Takes Tidemark's offsets and deletes. */
    LOAD,
    /** Takes the higher offset of each position. Neither copy has a reset that the other lacks. */
    HIGHER,
    /** Takes only the positions that the broker lacks. */
    FILL,
    /** Keeps the broker's own offsets, as a stock broker does. */
    KEEP;

    /** How the broker's log relates to the log that Tidemark's offsets refer to. */
    enum Log {
        /** No broker has written Tidemark's offsets. They come from an import or from the consumer plug-in. */
        UNCLAIMED,
        /** The log has every message that the offsets depend on. */
        SAME,
        /** The logs have a common beginning, but this log lacks messages that the offsets depend on. */
        SHORT,
        OTHER
    }

    /** How the broker's table relates to Tidemark's offsets. */
    enum Table {
        /** Tidemark's offsets descend from the table. */
        OLDER,
        /** Both have the same mark, so they differ at most by the last second of progress. */
        EQUAL,
        /** The broker started without any offsets. */
        LOST,
        /** The table has changed since Tidemark last had it. */
        NEWER,
        /** Tidemark's offsets do not descend from the table, nor is the table known to descend from them. */
        DIVERGED,
        /** The table was put back, edited, or written by a broker without the plug-in. */
        REPLACED
    }

    /** @param merged whether the table has been merged with Tidemark's copy before */
    static Decision of(Log log, Table table, boolean merged) {
        if (log == Log.UNCLAIMED) {
            return merged ? KEEP : FILL;
        }
        if (log != Log.OTHER && table == Table.LOST) {
            return FILL;
        }
        if (log == Log.SAME && table == Table.OLDER) {
            return LOAD;
        }
        return log == Log.SAME && table == Table.EQUAL ? HIGHER : KEEP;
    }

    /** Whether Tidemark's offset replaces the broker's own, which is null if the broker lacks the position. */
    boolean takes(@Nullable Long own, long stored) {
        switch (this) {
            case LOAD:
                return own == null || own != stored;
            case HIGHER:
                return own == null || own < stored;
            case FILL:
                return own == null;
            case KEEP:
                return false;
        }
        throw new AssertionError(this);
    }
}
