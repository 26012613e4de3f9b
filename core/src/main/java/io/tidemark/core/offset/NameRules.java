package io.tidemark.core.offset;

import io.tidemark.core.offset.InvalidPositionException.Field;

/**
 * Validates the names of topics, groups and brokers. A name is valid if a RocketMQ 4.9 or 5.x broker can store offsets
 * under that name. These rules allow more names than RocketMQ's {@code TopicValidator} does: a broker derives topic
 * names from the names of groups, brokers and clusters, and broker and cluster names can contain dots.
 * {@link FormatLevel} defines which of these names a cluster can store.
 */
final class NameRules {

    static final int TOPIC_LENGTH_MAX = 127;

    /** Maximum length of a group name, in characters. This is the limit in RocketMQ up to version 5.3.3. */
    static final int GROUP_LENGTH_MAX = 255;

    static final int BROKER_LENGTH_MAX = 127;

    static final String RETRY_PREFIX = "%RETRY%";
    static final String DEAD_LETTER_PREFIX = "%DLQ%";

    /** Separates group and topic in a POP retry topic ({@code enableRetryTopicV2}). */
    static final char POP_RETRY_SEPARATOR = '+';

    /** Longest topic that RocketMQ derives from a group: {@code %RETRY%group+topic}. */
    static final int DERIVED_TOPIC_LENGTH_MAX = RETRY_PREFIX.length() + GROUP_LENGTH_MAX + 1 + TOPIC_LENGTH_MAX;

    private static final String NAME_CHARACTERS = "%|-_0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    /** Bitmap of the allowed ASCII characters. Every commit's names are checked, and a regex would be too slow. */
    private static final long LOW_ALLOWED = allowedFrom(0);

    private static final long HIGH_ALLOWED = allowedFrom(Long.SIZE);

    private NameRules() {}

    /** Checks the part of {@code text} that names a topic. */
    static void requireTopic(String text, int from, int to) {
        if (text.startsWith(RETRY_PREFIX, from)) {
            require(Field.TOPIC, text, from, to, DERIVED_TOPIC_LENGTH_MAX, "." + POP_RETRY_SEPARATOR);
        } else {
            boolean derived = text.startsWith(DEAD_LETTER_PREFIX, from);
            require(Field.TOPIC, text, from, to, derived ? DERIVED_TOPIC_LENGTH_MAX : TOPIC_LENGTH_MAX, ".");
        }
    }

    /** Checks the part of {@code text} that names a group. */
    static void requireGroup(String text, int from, int to) {
        require(Field.GROUP, text, from, to, GROUP_LENGTH_MAX, "");
    }

    /** Checks the part of {@code text} that names a broker. */
    static void requireBroker(String text, int from, int to) {
        require(Field.BROKER, text, from, to, BROKER_LENGTH_MAX, ".");
    }

    /** Checks the length first, so that a huge name is rejected without a scan. */
    private static void require(Field field, String text, int from, int to, int lengthMax, String extraCharacters) {
        int length = to - from;
        if (length == 0 || length > lengthMax) {
            throw new InvalidPositionException(
                    field, "%s length=%d, expected 1 to %d".formatted(nameOf(field), length, lengthMax));
        }
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            if (!isAllowed(c) && extraCharacters.indexOf(c) < 0) {
                throw new InvalidPositionException(
                        field,
                        "%s has character U+%04X at %d, expected only [%%|a-zA-Z0-9_-%s]"
                                .formatted(nameOf(field), (int) c, i - from, extraCharacters));
            }
        }
    }

    private static boolean isAllowed(char c) {
        // Java takes shift distances modulo 64, so c's low six bits select the bit in either half of the bitmap.
        return c < 2 * Long.SIZE && (((c < Long.SIZE ? LOW_ALLOWED : HIGH_ALLOWED) >>> c) & 1) != 0;
    }

    private static long allowedFrom(int first) {
        long bits = 0;
        for (int i = 0; i < Long.SIZE; i++) {
            if (NAME_CHARACTERS.indexOf(first + i) >= 0) {
                bits |= 1L << i;
            }
        }
        return bits;
    }

    private static String nameOf(Field field) {
        return switch (field) {
            case BROKER -> "broker";
            case TOPIC -> "topic";
            case GROUP -> "group";
            case QUEUE_ID -> "queueId";
            case OFFSET -> "offset";
        };
    }
}
