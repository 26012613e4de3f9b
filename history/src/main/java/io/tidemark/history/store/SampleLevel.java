package io.tidemark.history.store;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of sample. A sample is taken when the table's time enters a new minute, and has the level of the longest
 * period that ends there. It holds the positions that moved in that period. Deleting the samples of the lower levels
 * therefore thins the history without a rewrite.
 */
enum SampleLevel {
    /** All positions, at the point where a node began to record. */
    BASE(0, Duration.ofHours(6)),
    MINUTE(1, Duration.ofMinutes(1)),
    TEN_MINUTES(2, Duration.ofMinutes(10)),
    HOUR(3, Duration.ofHours(1)),
    /** All positions, so that reads need no older sample, and older samples can be deleted. */
    FULL(4, Duration.ofHours(6));

    private static final List<SampleLevel> LONGEST_FIRST = List.of(FULL, HOUR, TEN_MINUTES, MINUTE);

    /** The level's byte in keys. */
    final int code;

    final long periodMillis;

    SampleLevel(int code, Duration period) {
        this.code = code;
        this.periodMillis = period.toMillis();
    }

    static SampleLevel of(int code) {
        return Stream.of(values())
                .filter(level -> level.code == code)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown sample level " + code));
    }

    /** Returns the level of the sample that is due when the table's time advances, or null if none is due. */
    static @Nullable SampleLevel between(long beforeMillis, long afterMillis) {
        if (beforeMillis / MINUTE.periodMillis == afterMillis / MINUTE.periodMillis) {
            return null;
        }
        return LONGEST_FIRST.stream()
                .filter(level -> beforeMillis / level.periodMillis != afterMillis / level.periodMillis)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the level with the longest period that is at most {@code stepMillis}. */
    static SampleLevel ofStep(long stepMillis) {
        return LONGEST_FIRST.stream()
                .filter(level -> level.periodMillis <= stepMillis)
                .findFirst()
                .orElse(MINUTE);
    }

    boolean hasAllPositions() {
        return this == BASE || this == FULL;
    }

    /** Returns the earliest moved time, in seconds, of the positions in a sample of a table with this time. */
    long firstSecond(long timeMillis) {
        return hasAllPositions() ? 0 : (timeMillis - timeMillis % periodMillis) / 1_000;
    }
}
