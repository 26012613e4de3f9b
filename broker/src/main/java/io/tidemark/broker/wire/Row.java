package io.tidemark.broker.wire;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Positions of one topic and consumer group on one broker, in ascending order of queue id. Immutable. */
public final class Row {
    private final String key;
    private final boolean replace;
    private final int[] queueIds;
    private final long[] offsets;
    private final boolean[] held;

    /** Creates a row in which no position is held. */
    public Row(String key, boolean replace, int[] queueIds, long[] offsets) {
        this(key, replace, queueIds, offsets, new boolean[queueIds.length]);
    }

    /**
     * Creates a row from copies of the arrays.
     *
     * @throws IllegalArgumentException if the arrays differ in length, a number is negative, or the queue ids do not
     *     ascend
     */
    public Row(String key, boolean replace, int[] queueIds, long[] offsets, boolean[] held) {
        this.key = key;
        this.replace = replace;
        this.queueIds = queueIds.clone();
        this.offsets = offsets.clone();
        this.held = held.clone();
        if (offsets.length != queueIds.length || held.length != queueIds.length) {
            throw new IllegalArgumentException("row " + key + " needs one offset and one held flag per queue id");
        }
        for (int i = 0; i < queueIds.length; i++) {
            if (queueIds[i] <= (i == 0 ? -1 : queueIds[i - 1]) || offsets[i] < 0) {
                throw new IllegalArgumentException("row " + key + " has queueId=" + queueIds[i] + " offset="
                        + offsets[i] + "; queue ids must ascend from 0 and offsets must be at least 0");
            }
        }
    }

    /** Returns {@code topic@group}. */
    public String key() {
        return key;
    }

    /** Returns whether the row has only these positions. A replace row without positions is a delete. */
    public boolean replace() {
        return replace;
    }

    public int size() {
        return queueIds.length;
    }

    public int queueId(int i) {
        return queueIds[i];
    }

    public long offset(int i) {
        return offsets[i];
    }

    public boolean held(int i) {
        return held[i];
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof Row)) {
            return false;
        }
        Row row = (Row) other;
        return key.equals(row.key)
                && replace == row.replace
                && Arrays.equals(queueIds, row.queueIds)
                && Arrays.equals(offsets, row.offsets)
                && Arrays.equals(held, row.held);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, replace, Arrays.hashCode(queueIds), Arrays.hashCode(offsets), Arrays.hashCode(held));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(key).append(replace ? " replace {" : " {");
        for (int i = 0; i < queueIds.length; i++) {
            text.append(i == 0 ? "" : ", ").append(queueIds[i]).append('=').append(offsets[i]);
            text.append(held[i] ? " held" : "");
        }
        return text.append('}').toString();
    }
}
