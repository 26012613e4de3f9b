package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetEditor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A batch of client commits, with one offset per position. Positions are stored in primitive arrays, grouped by row and
 * sorted by queue id, so that each row key is encoded and looked up only once.
 */
public final class CommitOffsets implements Command {
    /*
     *     rows
     *     positions                    total over all rows
     *     for each row:
     *       keyLength, key             ASCII: topic@group, or topic@group@broker for a broker other than the default
     *       rowPositions               at least 1
     *       for each position, in ascending order of the queue ids:
     *         queueIdStep              the first queue id; afterwards queueId − (previous queue id) − 1
     *         offset                   the next message to read
     *
     * A command sets at least one position. A row's key is at most 774 bytes and follows the rules for names. A queue id is at most
     * 65,535, and an offset at most 2^63 − 1. A writer emits each row once. If a position appears twice, the later value wins.
     * table/src/test/resources/golden/commit-offsets-v1.hex is an example.
     */

    /** Maximum size of an encoded command without its rows, in bytes. */
    static final int FRAME_BYTES_MAX = CommandCodec.FRAME_BYTES + 2 * CommandCodec.SHORT_VARINT_BYTES_MAX;

    /** Minimum size of a position: one byte each for {@code queueIdStep} and {@code offset}. */
    private static final int POSITION_BYTES_MIN = 2;

    /** Minimum size of a row: {@code keyLength}, a three-byte key, {@code rowPositions} and one position. */
    private static final int ROW_BYTES_MIN = 1 + 3 + 1 + POSITION_BYTES_MIN;

    private final long timeMillis;
    private final String[] rows;

    /**
     * Exclusive end index of each row's positions; a row starts where the previous row ends. Invariant: strictly
     * ascending, and the last element is the number of positions.
     */
    private final int[] rowEnds;

    private final char[] queueIds;

    /** Invariant: same length as {@link #queueIds}, and no offset is negative. */
    private final long[] offsets;

    /** Takes ownership of the arrays without copying them. The caller must have validated their content. */
    CommitOffsets(long timeMillis, String[] rows, int[] rowEnds, char[] queueIds, long[] offsets) {
        this.timeMillis = timeMillis;
        this.rows = rows;
        this.rowEnds = rowEnds;
        this.queueIds = queueIds;
        this.offsets = offsets;
    }

    @Override
    public long timeMillis() {
        return timeMillis;
    }

    @Override
    public CommitOffsets at(long otherMillis) {
        return new CommitOffsets(Command.requireTime(otherMillis), rows, rowEnds, queueIds, offsets);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        forEach(editor::put);
    }

    /** Returns the number of positions, at least 1. */
    public int positions() {
        return offsets.length;
    }

    /** Visits every position once, row by row. */
    public void forEach(PositionVisitor visitor) {
        int at = 0;
        for (int r = 0; r < rows.length; r++) {
            for (; at < rowEnds[r]; at++) {
                visitor.position(rows[r], queueIds[at], offsets[at]);
            }
        }
    }

    int rows() {
        return rows.length;
    }

    String row(int r) {
        return rows[r];
    }

    int rowEnd(int r) {
        return rowEnds[r];
    }

    int queueId(int at) {
        return queueIds[at];
    }

    long offset(int at) {
        return offsets[at];
    }

    @Override
    public String toString() {
        return "CommitOffsets[timeMillis=" + timeMillis + ", rows=" + rows.length + ", positions=" + offsets.length
                + "]";
    }

    /** Callback for {@link CommitOffsets#forEach}. */
    @FunctionalInterface
    public interface PositionVisitor {

        /** Receives one position: its row key, queue id and new offset. */
        void position(String row, int queueId, long offset);
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * rows
     * positions                  the total over all rows
     * for each row:
     *   keyLength, key           ASCII: topic@group or topic@group@broker
     *   rowPositions             at least 1
     *   for each position, in ascending order of the queue ids:
     *     queueIdStep            first position: queueId; later positions: queueId - previous queueId - 1
     *     offset
     * </pre>
     *
     * <p>The encoder writes each row once, in insertion order. The decoder also accepts repeated rows, and rows in any
     * order.
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.varint(rows());
        body.varint(positions());
        int at = 0;
        for (int r = 0; r < rows(); r++) {
            int end = rowEnd(r);
            body.text(row(r));
            body.varint(end - at);
            int nextId = 0;
            for (; at < end; at++) {
                body.varint(queueId(at) - nextId);
                body.varint(offset(at));
                nextId = queueId(at) + 1;
            }
        }
    }

    /** Checks each count against the remaining bytes before allocating, so a corrupt count cannot exhaust the heap. */
    static CommitOffsets readBody(long timeMillis, EntryReader body) {
        int rowCount = body.readVarint("rows", 1, body.remaining() / ROW_BYTES_MIN);
        int positions = body.readVarint("positions", rowCount, body.remaining() / POSITION_BYTES_MIN);
        String[] rows = new String[rowCount];
        int[] rowEnds = new int[rowCount];
        char[] queueIds = new char[positions];
        long[] offsets = new long[positions];
        int at = 0;
        for (int r = 0; r < rowCount; r++) {
            rows[r] = body.readRowKey();
            rowEnds[r] = at + body.readVarint("rowPositions", 1, positions - at);
            int nextId = 0;
            for (; at < rowEnds[r]; at++) {
                int queueId = nextId + body.readVarint("queueIdStep", 0, PositionKey.QUEUE_ID_MAX - nextId);
                queueIds[at] = (char) queueId;
                offsets[at] = body.readVarint();
                nextId = queueId + 1;
            }
        }
        if (at < positions) {
            throw new IllegalArgumentException("positions=%s, expected %s".formatted(at, positions));
        }
        return new CommitOffsets(timeMillis, rows, rowEnds, queueIds, offsets);
    }

    /** Builds a batch. If a position is put more than once, the last offset wins. Not thread-safe. */
    public static final class Builder {

        /**
         * Number of bits that a position's number takes in the packed sort key. This is enough, because a log entry
         * always holds fewer than 2^20 positions.
         */
        private static final int POSITION_BITS = 20;

        private static final int QUEUE_ID_BITS = 16;

        /** Maximum overhead per row, in bytes: the varints for the key length and the position count. */
        private static final int ROW_FRAME_BYTES_MAX = 2 * CommandCodec.SHORT_VARINT_BYTES_MAX;

        /** Maps a row key to its number. Rows are numbered in insertion order. */
        private final Map<String, Integer> rowNumbers = new HashMap<>();

        private final List<String> rows = new ArrayList<>();

        /** Maps (row number, queue id), packed into a long, to the position's number. */
        private final KeyIndex index = new KeyIndex();

        /** Offsets, indexed by position number. */
        private long[] offsets = new long[KeyIndex.INITIAL_CAPACITY];

        private int encodedBytes = FRAME_BYTES_MAX;

        /**
         * Sets one position, replacing any offset that was put for it earlier.
         *
         * @param row a row key created by {@link io.tidemark.core.offset.RowKey#of}
         * @param queueId 0 to 65,535
         * @param offset the next message to read, at least 0
         */
        public Builder put(String row, int queueId, long offset) {
            if (queueId < 0 || queueId > PositionKey.QUEUE_ID_MAX || offset < 0) {
                throw new IllegalArgumentException("row=" + row + " queueId=" + queueId + " offset=" + offset);
            }
            if (index.size() == 1 << POSITION_BITS) {
                throw new IllegalStateException("positions=" + index.size() + ", the maximum for one command");
            }
            int known = index.size();
            int number = index.numberOf(((long) rowNumber(row) << QUEUE_ID_BITS) | queueId);
            if (number < known) {
                encodedBytes -= ByteWriter.varintBytes(offsets[number]);
            } else {
                encodedBytes += ByteWriter.varintBytes(queueId);
                if (number == offsets.length) {
                    offsets = Arrays.copyOf(offsets, 2 * number);
                }
            }
            encodedBytes += ByteWriter.varintBytes(offset);
            offsets[number] = offset;
            return this;
        }

        /** Sets one position; see {@link #put(String, int, long)}. */
        public Builder put(PositionKey key, long offset) {
            return put(key.row(), key.queueId(), offset);
        }

        /** Returns the number of distinct positions. */
        public int positions() {
            return index.size();
        }

        /** Returns an upper bound on the command's encoded size in bytes, including header and checksum. */
        public int encodedBytes() {
            return encodedBytes;
        }

        /**
         * Builds the command. The builder keeps its positions.
         *
         * @param timeMillis the leader's clock, in milliseconds since the epoch
         * @throws IllegalStateException if the builder is empty
         */
        public CommitOffsets build(long timeMillis) {
            int positions = index.size();
            if (positions == 0) {
                throw new IllegalStateException("a command needs at least one position");
            }
            Command.requireTime(timeMillis);
            long[] sorted = new long[positions];
            for (int number = 0; number < positions; number++) {
                sorted[number] = (index.key(number) << POSITION_BITS) | number;
            }
            Arrays.sort(sorted);

            int[] rowEnds = new int[rows.size()];
            char[] queueIds = new char[positions];
            long[] sortedOffsets = new long[positions];
            for (int at = 0; at < positions; at++) {
                long key = sorted[at] >>> POSITION_BITS;
                rowEnds[(int) (key >>> QUEUE_ID_BITS)] = at + 1;
                queueIds[at] = (char) key;
                sortedOffsets[at] = offsets[(int) sorted[at] & ((1 << POSITION_BITS) - 1)];
            }
            return new CommitOffsets(timeMillis, rows.toArray(String[]::new), rowEnds, queueIds, sortedOffsets);
        }

        private int rowNumber(String row) {
            Integer known = rowNumbers.get(row);
            if (known != null) {
                return known;
            }
            int number = rows.size();
            rowNumbers.put(row, number);
            rows.add(row);
            encodedBytes += ROW_FRAME_BYTES_MAX + row.length();
            return number;
        }
    }
}
