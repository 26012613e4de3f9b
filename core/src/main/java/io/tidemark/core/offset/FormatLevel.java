package io.tidemark.core.offset;

/**
 * The format levels. A level says which kinds of data a log and a snapshot may hold. A cluster's level is replicated
 * state and never decreases. A node reads every level, and serves only the newest.
 * {@code docs/operating/upgrade.md} lists what each level adds.
 */
public final class FormatLevel {

    /** The level of the first release. */
    public static final int OLDEST = 1;

    /**
     * The level that allows more names: topics that contain '.', retry topics that contain '+', group names longer than
     * 120 characters, and retry or dead-letter topics longer than 255 characters.
     */
    public static final int EXTENDED_NAMES = 2;

    /** The level that allows claims and the writes of brokers. */
    public static final int CLAIMS = 3;

    /** The level that allows authors, undo, bookmarks, group claims and conditional commits, and stores moved times. */
    public static final int HISTORY = 4;

    /** The level that allows {@code Claim.lineage}, {@code Claim.notice} and {@code Claim.observing}. */
    public static final int LINEAGE = 5;

    /** The highest level that this build reads and writes. */
    public static final int NEWEST = LINEAGE;

    private static final int OLDEST_TOPIC_LENGTH_MAX = 255;
    private static final int OLDEST_GROUP_LENGTH_MAX = 120;

    private FormatLevel() {}

    /** Returns the lowest level that can store a valid {@linkplain RowKey row key}. */
    public static int ofRow(String row) {
        String topic = RowKey.topic(row);
        boolean extended = topic.length() > OLDEST_TOPIC_LENGTH_MAX
                || RowKey.group(row).length() > OLDEST_GROUP_LENGTH_MAX
                || topic.indexOf('.') >= 0
                || topic.indexOf('+') >= 0;
        return extended ? EXTENDED_NAMES : OLDEST;
    }

    /** Returns whether these bytes are a valid {@code topic@group} that every level can store. */
    public static boolean isOldestRow(byte[] text, int length) {
        int topicLength = NameRules.plainEnd(text, 0, length);
        int groupLength = length - topicLength - 1;
        return topicLength > 0
                && topicLength <= Math.min(NameRules.TOPIC_LENGTH_MAX, OLDEST_TOPIC_LENGTH_MAX)
                && groupLength > 0
                && groupLength <= OLDEST_GROUP_LENGTH_MAX
                && text[topicLength] == '@'
                && NameRules.plainEnd(text, topicLength + 1, length) == length;
    }

    /**
     * Checks that this build supports a level.
     *
     * @return the level
     * @throws IllegalArgumentException if this build does not support the level
     */
    public static int requireSupported(int level) {
        if (level < OLDEST || level > NEWEST) {
            throw new IllegalArgumentException("formatLevel=%s, expected %s to %s".formatted(level, OLDEST, NEWEST));
        }
        return level;
    }
}
