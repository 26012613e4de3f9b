package io.tidemark.table.snapshot;

import io.tidemark.core.offset.PositionKey;

/** Parses queue ids, which offset files store as field names. */
final class QueueId {

    /** Returned by {@link #parse} for an invalid queue id. */
    static final int NONE = -1;

    private static final int DIGITS_MAX = 5;

    private QueueId() {}

    /** Returns the queue id, or {@link #NONE} unless the name is a number from 0 to 65,535 without leading zeros. */
    static int parse(String name) {
        int length = name.length();
        if (length == 0 || length > DIGITS_MAX || (length > 1 && name.charAt(0) == '0')) {
            return NONE;
        }
        int id = 0;
        for (int i = 0; i < length; i++) {
            int digit = name.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return NONE;
            }
            id = id * 10 + digit;
        }
        return id <= PositionKey.QUEUE_ID_MAX ? id : NONE;
    }
}
