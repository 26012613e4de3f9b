package io.tidemark.core.offset;

import io.tidemark.core.offset.InvalidPositionException.Field;
import java.util.Arrays;

/**
 * Validates the names of topics, groups and brokers. A name is valid if a RocketMQ 4.9 or 5.x broker can store offsets
 * under that name. These rules allow more names than RocketMQ's {@code TopicValidator} does: a broker derives topic
 * names from the names of groups, brokers and clusters, and broker and cluster names can contain dots.
 * {@link FormatLevel} defines which of these names a cluster can store.
 */
public final class NameRules {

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

    // The classes of characters, as bits.
    private static final int PLAIN = 1;
    private static final int DOT = 2;
    private static final int PLUS = 4;
    private static final int OTHER = 8;

    /** The class of each character. Every commit's names are checked, and a regex would be too slow. */
    private static final byte[] CLASSES = classes();

    private NameRules() {}

    /** Checks the part of {@code text} that names a topic. */
    public static void requireTopic(String text, int from, int to) {
        if (text.startsWith(RETRY_PREFIX, from)) {
            require(Field.TOPIC, text, from, to, DERIVED_TOPIC_LENGTH_MAX, PLAIN | DOT | PLUS);
        } else {
            boolean derived = text.startsWith(DEAD_LETTER_PREFIX, from);
            require(Field.TOPIC, text, from, to, derived ? DERIVED_TOPIC_LENGTH_MAX : TOPIC_LENGTH_MAX, PLAIN | DOT);
        }
    }

    /** Checks the part of {@code text} that names a group. */
    public static void requireGroup(String text, int from, int to) {
        require(Field.GROUP, text, from, to, GROUP_LENGTH_MAX, PLAIN);
    }

    /** Checks the part of {@code text} that names a broker. */
    public static void requireBroker(String text, int from, int to) {
        require(Field.BROKER, text, from, to, BROKER_LENGTH_MAX, PLAIN | DOT);
    }

    /** Returns the index of the first byte in a range that some kind of name cannot contain, or {@code to}. */
    static int plainEnd(byte[] text, int from, int to) {
        int at = from;
        while (at < to && CLASSES[text[at] & 0xff] == PLAIN) {
            at++;
        }
        return at;
    }

    /** Checks the length first, so that a huge name is rejected without a scan. */
    private static void require(Field field, String text, int from, int to, int lengthMax, int allowed) {
        int length = to - from;
        if (length == 0 || length > lengthMax) {
            throw new InvalidPositionException(
                    field, "%s length=%s, expected 1 to %s".formatted(nameOf(field), length, lengthMax));
        }
        int found = 0;
        for (int i = from; i < to; i++) {
            found |= classOf(text.charAt(i));
        }
        if ((found & ~allowed) != 0) {
            throw badCharacter(field, text, from, allowed);
        }
    }

    private static InvalidPositionException badCharacter(Field field, String text, int from, int allowed) {
        int at = from;
        while ((classOf(text.charAt(at)) & allowed) != 0) {
            at++;
        }
        String extra = ((allowed & DOT) == 0 ? "" : ".") + ((allowed & PLUS) == 0 ? "" : "+");
        return new InvalidPositionException(
                field,
                "%s has character U+%04X at %s, expected only [%%|a-zA-Z0-9_-%s]"
                        .formatted(nameOf(field), (int) text.charAt(at), at - from, extra));
    }

    private static int classOf(char c) {
        return c < CLASSES.length ? CLASSES[c] : OTHER;
    }

    private static byte[] classes() {
        // As long as a Latin-1 string's range, so that the compiler can drop the check in classOf.
        byte[] classes = new byte[256];
        Arrays.fill(classes, (byte) OTHER);
        for (int i = 0; i < NAME_CHARACTERS.length(); i++) {
            classes[NAME_CHARACTERS.charAt(i)] = PLAIN;
        }
        classes['.'] = DOT;
        classes[POP_RETRY_SEPARATOR] = PLUS;
        return classes;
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
