package io.tidemark.core.offset;

/**
 * The format levels. A level determines what a cluster may write to its log and snapshots, so that every member can
 * read it. A cluster's level is replicated state and only rises; {@code docs/reference/format-levels.md} lists
 * what each adds.
 */
public final class FormatLevel {

    /** The level of the first release. */
    public static final int OLDEST = 1;

    /** Adds '.' in topics, '+' in retry topics, groups above 120 characters and derived topics above 255. */
    public static final int EXTENDED_NAMES = 2;

    /** The highest level that this build reads and writes. */
    public static final int NEWEST = EXTENDED_NAMES;

    private static final int OLDEST_TOPIC_LENGTH_MAX = 255;
    private static final int OLDEST_GROUP_LENGTH_MAX = 120;

    private FormatLevel() {}

    /** Returns the lowest level that can store a valid {@linkplain RowKey row key}. */
    public static int ofRow(String row) {
        return ofNames(RowKey.topic(row), RowKey.group(row));
    }

    /** Returns the lowest level that can store a valid topic and group; either may be empty. */
    public static int ofNames(String topic, String group) {
        boolean extended = topic.length() > OLDEST_TOPIC_LENGTH_MAX
                || group.length() > OLDEST_GROUP_LENGTH_MAX
                || topic.indexOf('.') >= 0
                || topic.indexOf('+') >= 0;
        return extended ? EXTENDED_NAMES : OLDEST;
    }

    /**
     * Checks that this build supports a level.
     *
     * @return the level
     * @throws IllegalArgumentException if it does not
     */
    public static int requireSupported(int level) {
        if (level < OLDEST || level > NEWEST) {
            throw new IllegalArgumentException("formatLevel=%d, expected %d to %d".formatted(level, OLDEST, NEWEST));
        }
        return level;
    }
}
