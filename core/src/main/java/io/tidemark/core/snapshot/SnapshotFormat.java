package io.tidemark.core.snapshot;

import io.tidemark.core.offset.FormatLevel;

/**
 * The values of {@code tidemark.format} in a snapshot. A build rejects a number that it does not know, so a snapshot gets
 * the lowest number that can represent its table.
 */
final class SnapshotFormat {

    /** Format level 1, and no position is held. */
    private static final int PLAIN = 1;

    /** Format level 1, with the member {@code held}. */
    private static final int WITH_HELD = 2;

    /** Format level 2, with or without the member {@code held}. */
    private static final int EXTENDED_NAMES = 3;

    static final int NEWEST = EXTENDED_NAMES;

    private SnapshotFormat() {}

    /** Returns the format of a table at a {@link FormatLevel}. */
    static int of(int formatLevel, boolean hasHeld) {
        if (formatLevel == FormatLevel.EXTENDED_NAMES) {
            return EXTENDED_NAMES;
        }
        return hasHeld ? WITH_HELD : PLAIN;
    }

    /** Returns the {@link FormatLevel} of a table that was written in a format. */
    static int formatLevel(long format) {
        return format == EXTENDED_NAMES ? FormatLevel.EXTENDED_NAMES : FormatLevel.OLDEST;
    }

    static boolean isKnown(long format) {
        return format >= PLAIN && format <= NEWEST;
    }
}
