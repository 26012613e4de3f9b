package io.tidemark.broker.sync.decision;

import org.jspecify.annotations.Nullable;

/**
 * What a broker does with an offset that Tidemark has for it. The broker takes an offset only with proof that it refers to this
 * broker's log and is later than the broker's own. {@link Evidence} collects the inputs of these pure functions.
 */
public enum Decision {
    /** Takes Tidemark's offsets and deletes. */
    LOAD,
    /** Takes the higher offset of each position. The broker has no reset that Tidemark lacks. */
    HIGHER,
    /** Takes only the positions that the broker lacks. */
    FILL,
    /** Keeps the broker's own offsets, as a stock broker does. */
    KEEP;

    /** How the broker's log relates to the log that Tidemark's offsets refer to. */
    public enum Log {
        /** No broker has written Tidemark's offsets. They come from an import or from the consumer plug-in. */
        UNCLAIMED,
        /** The log has every message that the offsets depend on. */
        SAME,
        /** The logs have a common beginning, but this log lacks messages that the offsets depend on. */
        SHORT,
        OTHER
    }

    /** How the broker's table relates to Tidemark's offsets. */
    public enum Table {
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
        /** Tidemark's offsets depend on POP records that only another store has. */
        LACKS_POP_RECORDS,
        /** The table was put back, edited, or written by a broker without the plug-in. */
        REPLACED
    }

    /** How the resets and deletes of one row compare. */
    public enum Resets {
        /** Both copies have the same stamp. */
        SAME,
        /** Tidemark has all that the broker has, and perhaps later ones. */
        INCLUDED,
        /** The broker may have one that Tidemark lacks. */
        UNKNOWN
    }

    /** What a slave has seen a master do to a position since the slave's own offset was set. */
    public enum Seen {
        NOTHING,
        PROGRESS,
        RESET
    }

    /** @param merged whether the table has been merged with Tidemark's copy before */
    static Decision of(Log log, Table table, Resets resets, boolean merged) {
        if (log == Log.UNCLAIMED) {
            return merged ? KEEP : FILL;
        }
        if (log == Log.OTHER || table == Table.LACKS_POP_RECORDS || table == Table.REPLACED) {
            return KEEP;
        }
        if (log == Log.SAME && resets != Resets.UNKNOWN) {
            return resets == Resets.INCLUDED && table == Table.OLDER ? LOAD : HIGHER;
        }
        return table == Table.LOST ? FILL : KEEP;
    }

    /** Like {@link #of(Log, Table, Resets, boolean)}. What happened after the table's last change is later, whatever its history. */
    static Decision of(Log log, Table table, Resets resets, boolean merged, Seen seen) {
        Decision proven = of(log, table, resets, merged);
        if (seen == Seen.NOTHING || proven == LOAD || log != Log.SAME) {
            return proven;
        }
        return seen == Seen.RESET && resets != Resets.SAME ? LOAD : HIGHER;
    }

    /**
     * Whether the broker follows the resets and deletes that wait in Tidemark for a row. They must be meant for this log and table. A
     * replaced table may be months later than they are, as after a run without the plug-in.
     */
    static boolean acceptsChanges(Log log, Table table, Resets resets) {
        if (table == Table.REPLACED) {
            return log == Log.UNCLAIMED;
        }
        return log != Log.OTHER && (table != Table.DIVERGED || resets != Resets.UNKNOWN);
    }

    /** Whether Tidemark's offset replaces the broker's own, which is null if the broker lacks the position. */
    public boolean takes(@Nullable Long own, long stored) {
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
