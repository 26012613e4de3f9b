package io.tidemark.core.offset;

import io.tidemark.core.offset.InvalidPositionException.Field;
import java.util.Optional;

/**
 * Creates and parses row keys: {@code topic@group} for the default broker, and {@code topic@group@broker} for any
 * other. Keys are ASCII. Names cannot contain '@', so a key splits unambiguously.
 */
public final class RowKey {

    /** Maximum key length, in characters (and bytes). */
    public static final int LENGTH_MAX =
            NameRules.DERIVED_TOPIC_LENGTH_MAX + 1 + NameRules.GROUP_LENGTH_MAX + 1 + NameRules.BROKER_LENGTH_MAX;

    private static final char SEPARATOR = '@';

    private RowKey() {}

    /**
     * Makes a row's key. Names consist of {@code [%|a-zA-Z0-9_-]}. Topics and brokers may also contain '.', and a topic
     * that begins with %RETRY% may contain '+'. A topic has at most 127 characters (390 when it begins with %RETRY% or
     * %DLQ%), a group at most 255, and a broker at most 127.
     *
     * @param broker the broker's name, or "" for the default table
     * @throws InvalidPositionException if a part violates RocketMQ's rules; the exception identifies the first invalid
     *     part
     */
    public static String of(String broker, String topic, String group) {
        NameRules.requireTopic(topic, 0, topic.length());
        NameRules.requireGroup(group, 0, group.length());
        if (broker.isEmpty()) {
            return topic + SEPARATOR + group;
        }
        NameRules.requireBroker(broker, 0, broker.length());
        return topic + SEPARATOR + group + SEPARATOR + broker;
    }

    /**
     * Validates a key read from a file or the log, by the same rules as {@link #of}.
     *
     * @return the key
     * @throws InvalidPositionException if a part is invalid; the exception identifies the first invalid part
     */
    public static String requireValid(String row) {
        // Check the length first, to bound both the scan and the error message.
        if (row.length() > LENGTH_MAX) {
            throw new InvalidPositionException(
                    Field.TOPIC, "row length=%s, expected at most %s".formatted(row.length(), LENGTH_MAX));
        }
        int afterTopic = row.indexOf(SEPARATOR);
        if (afterTopic < 0) {
            throw new InvalidPositionException(Field.GROUP, "row has no '@', expected topic@group");
        }
        int afterGroup = groupEnd(row, afterTopic);
        NameRules.requireTopic(row, 0, afterTopic);
        NameRules.requireGroup(row, afterTopic + 1, afterGroup);
        if (afterGroup < row.length()) {
            NameRules.requireBroker(row, afterGroup + 1, row.length());
        }
        return row;
    }

    /**
     * Checks a group's name.
     *
     * @return the name
     * @throws InvalidPositionException if the name violates RocketMQ's rules
     */
    public static String requireGroup(String group) {
        NameRules.requireGroup(group, 0, group.length());
        return group;
    }

    /**
     * Checks a topic's name.
     *
     * @return the name
     * @throws InvalidPositionException if the name violates RocketMQ's rules
     */
    public static String requireTopic(String topic) {
        NameRules.requireTopic(topic, 0, topic.length());
        return topic;
    }

    /**
     * Checks a broker's name; "" is the default broker.
     *
     * @return the name
     * @throws InvalidPositionException if the name violates RocketMQ's rules
     */
    public static String requireBroker(String broker) {
        if (!broker.isEmpty()) {
            NameRules.requireBroker(broker, 0, broker.length());
        }
        return broker;
    }

    /**
     * Makes a row's key from {@code topic@group}, the key in RocketMQ's own table.
     *
     * @param broker the broker's name, or "" for the default table
     * @throws InvalidPositionException if a part violates RocketMQ's rules
     */
    public static String of(String broker, String topicAtGroup) {
        requireTopicAtGroup(topicAtGroup);
        return topicAtGroup.concat(suffix(broker));
    }

    /** Returns what follows {@code topic@group} in the keys of a broker, whose name it checks. */
    public static String suffix(String broker) {
        return requireBroker(broker).isEmpty() ? "" : SEPARATOR + broker;
    }

    public static void requireTopicAtGroup(String topicAtGroup) {
        int afterTopic = topicAtGroup.indexOf(SEPARATOR);
        if (afterTopic < 0) {
            throw new InvalidPositionException(Field.GROUP, "row has no '@', expected topic@group");
        }
        NameRules.requireTopic(topicAtGroup, 0, afterTopic);
        NameRules.requireGroup(topicAtGroup, afterTopic + 1, topicAtGroup.length());
    }

    /** Returns the topic of a valid key. */
    public static String topic(String row) {
        return row.substring(0, row.indexOf(SEPARATOR));
    }

    /** Returns the consumer group of a valid key. */
    public static String group(String row) {
        int afterTopic = row.indexOf(SEPARATOR);
        return row.substring(afterTopic + 1, groupEnd(row, afterTopic));
    }

    /** Returns the broker name of a valid key, or "" for the default table. */
    public static String broker(String row) {
        int afterGroup = groupEnd(row, row.indexOf(SEPARATOR));
        return afterGroup == row.length() ? "" : row.substring(afterGroup + 1);
    }

    /** Returns whether the topic of a valid key is a retry topic or the dead-letter topic of the key's group. */
    public static boolean isOfDerivedTopic(String row) {
        return isDerivedTopic(topic(row), group(row));
    }

    /** As {@link #isOfDerivedTopic}, and also for the first form of POP's retry topics, which joins the group and the topic with '_'. */
    public static boolean isOfRetries(String row) {
        return row.charAt(0) == '%'
                && (isOfDerivedTopic(row) || row.startsWith(NameRules.RETRY_PREFIX + group(row) + '_'));
    }

    /** Returns whether a topic is the group's retry topic, one of its POP retry topics, or its dead-letter topic. */
    public static boolean isDerivedTopic(String topic, String group) {
        return topic.equals(NameRules.RETRY_PREFIX + group)
                || retriedTopic(topic, group).isPresent()
                || topic.equals(NameRules.DEAD_LETTER_PREFIX + group);
    }

    /** Returns the original topic, if {@code topic} is a POP retry topic of this group. Otherwise returns empty. */
    public static Optional<String> retriedTopic(String topic, String group) {
        String prefix = NameRules.RETRY_PREFIX + group + NameRules.POP_RETRY_SEPARATOR;
        return topic.startsWith(prefix) ? Optional.of(topic.substring(prefix.length())) : Optional.empty();
    }

    /** Returns whether a valid key has this topic. Does not allocate, because table scans call it for every row. */
    public static boolean isOfTopic(String row, String topic) {
        return isAt(row, 0, row.indexOf(SEPARATOR), topic);
    }

    /** Returns whether a valid key has this consumer group. */
    public static boolean isOfGroup(String row, String group) {
        int afterTopic = row.indexOf(SEPARATOR);
        return isAt(row, afterTopic + 1, groupEnd(row, afterTopic), group);
    }

    /** Returns whether a valid key has this broker; "" means the default table. */
    public static boolean isOfBroker(String row, String broker) {
        int afterGroup = groupEnd(row, row.indexOf(SEPARATOR));
        return broker.isEmpty()
                ? afterGroup == row.length()
                : afterGroup < row.length() && isAt(row, afterGroup + 1, row.length(), broker);
    }

    private static boolean isAt(String row, int from, int to, String name) {
        return to - from == name.length() && row.startsWith(name, from);
    }

    /** Returns the {@code topic@group} part of a valid key, which is the key in RocketMQ's own table. */
    public static String topicAtGroup(String row) {
        return row.substring(0, groupEnd(row, row.indexOf(SEPARATOR)));
    }

    private static int groupEnd(String row, int afterTopic) {
        int end = row.indexOf(SEPARATOR, afterTopic + 1);
        return end < 0 ? row.length() : end;
    }
}
