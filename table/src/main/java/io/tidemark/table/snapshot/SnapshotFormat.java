package io.tidemark.table.snapshot;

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

    /** Format level 3, with or without the members {@code held} and {@code claims}. */
    private static final int CLAIMS = 4;

    /** Format level 4, which can also have the members {@code moved}, {@code bookmarks} and {@code groupClaims}. */
    private static final int HISTORY = 5;

    /** Format level 5, whose claims can also have a lineage and a notice, and be observing. */
    private static final int LINEAGE = 6;

    static final int NEWEST = LINEAGE;

    private SnapshotFormat() {}

    /** Returns the format of a table at a {@link FormatLevel}. */
    static int of(int formatLevel, boolean hasHeld) {
        return switch (formatLevel) {
            case FormatLevel.LINEAGE -> LINEAGE;
            case FormatLevel.HISTORY -> HISTORY;
            case FormatLevel.CLAIMS -> CLAIMS;
            case FormatLevel.EXTENDED_NAMES -> EXTENDED_NAMES;
            default -> hasHeld ? WITH_HELD : PLAIN;
        };
    }

    /** Returns the {@link FormatLevel} of a table that was written in a format. */
    static int formatLevel(long format) {
        if (format == LINEAGE) {
            return FormatLevel.LINEAGE;
        }
        if (format == HISTORY) {
            return FormatLevel.HISTORY;
        }
        if (format == CLAIMS) {
            return FormatLevel.CLAIMS;
        }
        return format == EXTENDED_NAMES ? FormatLevel.EXTENDED_NAMES : FormatLevel.OLDEST;
    }

    static boolean isKnown(long format) {
        return format >= PLAIN && format <= NEWEST;
    }
}
