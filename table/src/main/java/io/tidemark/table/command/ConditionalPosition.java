package io.tidemark.table.command;

import io.tidemark.core.offset.Position;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * A position's new offset, with the condition that its stored offset must meet.
 *
 * @param condition the expected offset (at least 0), {@link #ABSENT}, {@link #FORWARD} or {@link #ANY}
 */
public record ConditionalPosition(Position position, long condition) {

    /** The position must not exist. Equal to {@link OffsetView#NONE}. */
    public static final long ABSENT = OffsetView.NONE;

    /** The position must not exist, or its offset must be at most the new offset. */
    public static final long FORWARD = -2;

    /** No condition. */
    public static final long ANY = -3;

    /** @throws IllegalArgumentException if the condition is unknown */
    public ConditionalPosition {
        Claim.requireAtLeast("condition", condition, ANY);
    }

    /** Returns why a stored offset, which can be {@link OffsetView#NONE}, fails the condition, or null. */
    @Nullable
    Rejection rejection(long stored) {
        if (condition == ANY || (condition == FORWARD ? stored <= position.offset() : stored == condition)) {
            return null;
        }
        String expected = condition == FORWARD ? "at most offset=" + position.offset() : describe(condition);
        return new Rejection(
                Rejection.Kind.CONDITION_FAILED,
                "row=%s queueId=%s has %s, expected %s, nothing was changed; read the position again"
                        .formatted(position.key().row(), position.key().queueId(), describe(stored), expected));
    }

    private static String describe(long offset) {
        return offset == OffsetView.NONE ? "no offset" : "offset=" + offset;
    }
}
