package io.tidemark.table;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of rows of one broker, as the broker writes or reads them. Positions are stored in primitive arrays
 * and numbered from 0 across all rows: row {@code r} has the positions from {@code start(r)} up to {@code end(r)}, in
 * ascending order of queue id.
 */
public final class BrokerRows {

    private final String broker;
    private final String[] keys;
    private final int[] ends;
    private final BitSet replacing;
    private final char[] queueIds;

    /** Each position's offset and held flag, packed by {@link StoredRow#word}. */
    private final long[] words;

    private BrokerRows(Builder builder) {
        broker = builder.broker;
        keys = Arrays.copyOf(builder.keys, builder.rows);
        ends = Arrays.copyOf(builder.ends, builder.rows);
        replacing = (BitSet) builder.replacing.clone();
        queueIds = Arrays.copyOf(builder.queueIds, builder.positions);
        words = Arrays.copyOf(builder.words, builder.positions);
    }

    /** Returns an empty list. */
    public static BrokerRows none(String broker) {
        return new Builder(broker, 0, 0).build();
    }

    /** Returns the broker's name in the table; "" for the default broker. */
    public String broker() {
        return broker;
    }

    /** Returns the number of rows. */
    public int rows() {
        return keys.length;
    }

    /** Returns the number of positions in all rows. */
    public int positions() {
        return words.length;
    }

    /** Returns the {@linkplain RowKey key} of row {@code r}, which includes the broker's name. */
    public String key(int r) {
        return keys[r];
    }

    /** Returns whether row {@code r} has only the listed positions. Such a row without positions is deleted. */
    public boolean replaces(int r) {
        return replacing.get(r);
    }

    /** Returns the number of the first position of row {@code r}. */
    public int start(int r) {
        return r == 0 ? 0 : ends[r - 1];
    }

    /** Returns the number after the last position of row {@code r}. */
    public int end(int r) {
        return ends[r];
    }

    public int queueId(int at) {
        return queueIds[at];
    }

    public long offset(int at) {
        return words[at] & Long.MAX_VALUE;
    }

    /** Returns whether a position that was read is held. Writes ignore this flag. */
    public boolean held(int at) {
        return StoredRow.isHeld(words[at]);
    }

    /** Returns whether row {@code r} lists a queue id. */
    boolean lists(int r, int queueId) {
        return Arrays.binarySearch(queueIds, start(r), end(r), (char) queueId) >= 0;
    }

    /** Returns the same rows without the positions whose numbers are in {@code leftOut}. */
    public BrokerRows without(BitSet leftOut) {
        Builder rest = new Builder(broker, rows(), positions());
        for (int r = 0; r < rows(); r++) {
            rest.addRow(keys[r], replaces(r));
            for (int at = start(r); at < end(r); at++) {
                if (!leftOut.get(at)) {
                    rest.put(queueId(at), offset(at), held(at));
                }
            }
        }
        return rest.build();
    }

    @Override
    public String toString() {
        return "BrokerRows[broker=" + broker + ", rows=" + rows() + ", positions=" + positions() + "]";
    }

    /** Builds the list row by row. The caller must not repeat a row. Not thread-safe. */
    public static final class Builder {

        private final String broker;
        private final String keySuffix;
        private final BitSet replacing = new BitSet();
        private String[] keys;
        private int[] ends;
        private char[] queueIds;
        private long[] words;
        private int rows;
        private int positions;

        /** The lowest queue id that the current row still accepts. */
        private int nextQueueId;

        /** @throws InvalidPositionException if the broker's name is invalid; "" is the default broker */
        public Builder(String broker) {
            this(broker, 0, 0);
        }

        /** Creates a builder with capacity for the expected numbers of rows and positions. */
        public Builder(String broker, int rowsExpected, int positionsExpected) {
            this.broker = broker;
            keySuffix = RowKey.suffix(broker);
            keys = new String[rowsExpected];
            ends = new int[rowsExpected];
            queueIds = new char[positionsExpected];
            words = new long[positionsExpected];
        }

        /**
         * Starts a row.
         *
         * @param topicAtGroup {@code topic@group}, without the broker's name
         * @param replace see {@link BrokerRows#replaces}
         * @throws InvalidPositionException if a name is invalid; the builder is then unchanged
         */
        public Builder row(String topicAtGroup, boolean replace) {
            RowKey.requireTopicAtGroup(topicAtGroup);
            return addRow(topicAtGroup.concat(keySuffix), replace);
        }

        /** Starts a row, given a valid key of this broker. */
        Builder addRow(String key, boolean replace) {
            if (rows == keys.length) {
                keys = Arrays.copyOf(keys, 2 * rows + 4);
                ends = Arrays.copyOf(ends, keys.length);
            }
            if (replace) {
                replacing.set(rows);
            }
            keys[rows] = key;
            ends[rows++] = positions;
            nextQueueId = 0;
            return this;
        }

        /**
         * Adds a position to the current row.
         *
         * @param queueId 0 to 65,535, and greater than the row's previous queue id
         * @param offset the next message to read, at least 0
         */
        public Builder put(int queueId, long offset) {
            return put(queueId, offset, false);
        }

        Builder put(int queueId, long offset, boolean held) {
            if (rows == 0) {
                throw new IllegalStateException("a position needs a row");
            }
            if (queueId < nextQueueId || queueId > PositionKey.QUEUE_ID_MAX || offset < 0) {
                throw new IllegalArgumentException(
                        "row=%s queueId=%s offset=%s, expected a queueId of %s to %s and an offset of 0 or more"
                                .formatted(keys[rows - 1], queueId, offset, nextQueueId, PositionKey.QUEUE_ID_MAX));
            }
            if (positions == words.length) {
                words = Arrays.copyOf(words, 2 * positions + 16);
                queueIds = Arrays.copyOf(queueIds, words.length);
            }
            queueIds[positions] = (char) queueId;
            words[positions++] = StoredRow.word(offset, held);
            ends[rows - 1] = positions;
            nextQueueId = queueId + 1;
            return this;
        }

        /** Adds a replacing row with all positions of {@code content}, which is null for a deleted row. */
        Builder addWholeRow(String key, @Nullable OffsetRow content) {
            addRow(key, true);
            for (int i = 0; content != null && i < content.size(); i++) {
                put(content.queueId(i), content.offset(i), content.held(i));
            }
            return this;
        }

        /** Returns the number of positions added so far, which is also the number of the next position. */
        public int positions() {
            return positions;
        }

        public BrokerRows build() {
            return new BrokerRows(this);
        }
    }
}
