package io.tidemark.broker.sync.table;

import java.util.regex.Pattern;

/** Parses the names of the broker's rows, {@code topic@group}. */
public final class RowNames {
    private static final Pattern STORABLE =
            Pattern.compile("(?:%RETRY%[-%|\\w.+]{0,383}|%DLQ%[-%|\\w.]{0,385}|[-%|\\w.]{1,127})@[-%|\\w]{1,255}");

    private RowNames() {}

    public static String of(String topic, String group) {
        return topic + '@' + group;
    }

    public static String topic(String row) {
        return row.substring(0, Math.max(0, row.indexOf('@')));
    }

    public static String group(String row) {
        return row.substring(row.indexOf('@') + 1);
    }

    /**
     * Whether Tidemark keeps this row. The offsets of the broker's own groups travel in the lineage instead. The
     * broker's notes about broadcasting consumers stay local, and so do light message queues, which some brokers keep outside
     * the table.
     */
    public static boolean isReplicated(String row) {
        int at = row.indexOf('@');
        boolean broadcast = row.endsWith("@broadcast") && row.lastIndexOf('@') > at;
        return !broadcast && !row.startsWith("CID_RMQ_SYS_", at + 1) && !row.startsWith("%LMQ%");
    }

    /** Whether the nodes accept a row's name. RocketMQ 4.9 also stores offsets under names that its clients reject. */
    public static boolean isStorable(String row) {
        return STORABLE.matcher(row).matches();
    }

    /** Returns the topic whose POP retries a row reads, or else the row's own topic. */
    public static String sourceTopic(String row) {
        String topic = topic(row);
        String prefix = "%RETRY%" + group(row);
        return topic.startsWith(prefix + '_') || topic.startsWith(prefix + '+')
                ? topic.substring(prefix.length() + 1)
                : topic;
    }
}
