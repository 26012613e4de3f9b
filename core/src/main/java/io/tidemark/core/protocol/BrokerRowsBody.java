package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The rows of one broker, as the broker plug-in writes and reads them. Only the encoding is validated here; names,
 * queue ids and offsets may still be invalid.
 *
 * <pre>
 * uint8   version = 1
 * varint  r                      number of rows, may be 0
 *   varint n, byte[n]            each: length, and topic@group in UTF-8
 *   uint8  flags                 bit 0: replace
 *   varint p                     number of positions
 *     varint queueId             each, in ascending order; below 2^31
 *     varint offset
 *     uint8  flags               bit 0: held; only in responses
 * </pre>
 *
 * Positions are numbered across all rows: those of a row run from {@link #start} up to, but excluding, {@link #end}.
 */
public final class BrokerRowsBody {
    /*
     *     uint8   version = 1
     *     varint  r                      number of rows, may be 0
     *       varint n, byte[n]            each: length, and topic@group in UTF-8
     *       uint8  flags                 bit 0, replace: the row has only the listed positions; with none, the row is deleted
     *       varint p                     number of positions
     *         varint queueId             each, in ascending order; below 2^31
     *         varint offset
     *         uint8  flags               bit 0: held; only in responses
     *
     * A request has at most 16,384 rows and 65,536 positions, and must fit in one log entry. It must not repeat a row.
     */

    /** Maximum number of rows in a request. */
    public static final int ROWS_MAX = 16_384;

    /** Maximum number of positions in a request. */
    public static final int POSITIONS_MAX = 65_536;

    private static final int VERSION = 1;
    private static final int REPLACE = 1;
    private static final int HELD = 1;

    /** The shortest encoding of a row, and of a position. */
    private static final int ELEMENT_BYTES_MIN = 3;

    /** The arrays may be longer than the body's content. */
    private final Builder content;

    private BrokerRowsBody(Builder content) {
        this.content = content;
    }

    public static Builder builder() {
        return new Builder(8, 32);
    }

    /** Returns a builder with capacity for this many rows and positions. */
    public static Builder builder(int rows, int positions) {
        return new Builder(Math.max(1, rows), Math.max(1, positions));
    }

    /**
     * Decodes the body of a request.
     *
     * @throws InvalidFieldException if the body is malformed, has a held position, or has too many rows or positions
     */
    public static BrokerRowsBody decodeRequest(byte[] bytes) {
        return decode(bytes, ROWS_MAX, POSITIONS_MAX, 0);
    }

    /**
     * Decodes the body of a response.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static BrokerRowsBody decodeResponse(byte[] bytes) {
        return decode(bytes, Integer.MAX_VALUE, Integer.MAX_VALUE, HELD);
    }

    /**
     * Returns the keys of the rows that a request deletes. Cheaper than {@link #decodeRequest}: it allocates nothing for
     * the other rows, and does not validate them fully.
     *
     * @throws InvalidFieldException if the body is too malformed to find the rows
     */
    public static List<String> deletedRows(byte[] bytes) {
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        List<String> deleted = new ArrayList<>();
        for (int rows = readRowCount(in, ROWS_MAX); rows > 0; rows--) {
            int key = in.skipText();
            boolean replace = in.flags(REPLACE) != 0;
            int positions = in.count(FieldName.POSITIONS, ELEMENT_BYTES_MIN);
            if (replace && positions == 0) {
                deleted.add(in.textAt(key));
            }
            for (int i = 0; i < positions; i++) {
                in.varint();
                in.varint();
                in.flags(0);
            }
        }
        return deleted;
    }

    private static int readRowCount(BodyReader in, int rowsMax) {
        int rows = in.count("rows", ELEMENT_BYTES_MIN);
        if (rows > rowsMax) {
            throw BodyReader.corruption("rows=" + rows + ", expected at most " + rowsMax);
        }
        return rows;
    }

    private static BrokerRowsBody decode(byte[] bytes, int rowsMax, int positionsMax, int positionFlags) {
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        int rows = readRowCount(in, rowsMax);
        Builder content = new Builder(rows, rows);
        for (int row = 0; row < rows; row++) {
            content.row(in.text(), in.flags(REPLACE) != 0);
            int positions = in.count(FieldName.POSITIONS, ELEMENT_BYTES_MIN);
            if (positions > positionsMax - content.positions) {
                throw BodyReader.corruption("positions=" + (content.positions + positions) + " up to row " + row
                        + ", expected at most " + positionsMax);
            }
            for (int i = 0; i < positions; i++) {
                long queueId = in.varint();
                if (queueId < 0 || queueId > Integer.MAX_VALUE) {
                    throw BodyReader.corruption("queueId=" + Long.toUnsignedString(queueId) + " in row " + row
                            + ", expected at most " + Integer.MAX_VALUE);
                }
                content.position((int) queueId, in.varint(), in.flags(positionFlags) != 0);
            }
        }
        in.end();
        return content.build();
    }

    public byte[] encode() {
        // ByteWriter reserves the longest varint before it writes one.
        ByteWriter out = new ByteWriter(Math.toIntExact(content.encodedBytes() + 10));
        out.u8(VERSION);
        out.varint(rowCount());
        for (int row = 0; row < rowCount(); row++) {
            out.text(key(row));
            out.u8(replace(row) ? REPLACE : 0);
            out.varint(end(row) - start(row));
            for (int i = start(row); i < end(row); i++) {
                out.varint(queueId(i));
                out.varint(offset(i));
                out.u8(held(i) ? HELD : 0);
            }
        }
        return out.take();
    }

    public int rowCount() {
        return content.rows;
    }

    /** Returns the number of positions in all rows. */
    public int positionCount() {
        return content.positions;
    }

    /** Returns a row's name, {@code topic@group}. */
    public String key(int row) {
        return content.keys[row];
    }

    /** Returns whether a row has only the listed positions. Such a row without positions is deleted. */
    public boolean replace(int row) {
        return content.replace.get(row);
    }

    /** Returns the number of a row's first position. */
    public int start(int row) {
        return content.starts[row];
    }

    /** Returns the number after a row's last position. */
    public int end(int row) {
        return content.end(row);
    }

    public int queueId(int position) {
        return content.queueIds[position];
    }

    public long offset(int position) {
        return content.offsets[position];
    }

    /** Returns whether a position is held: it was reset and has not been released since. */
    public boolean held(int position) {
        return content.held.get(position);
    }

    /** Builds one body. Not thread-safe and not reusable. */
    public static final class Builder {

        private String[] keys;
        private int[] starts;
        private final BitSet replace = new BitSet();
        private int rows;

        private int[] queueIds;
        private long[] offsets;
        private final BitSet held = new BitSet();
        private int positions;

        private Builder(int expectedRows, int expectedPositions) {
            keys = new String[expectedRows];
            starts = new int[expectedRows];
            queueIds = new int[expectedPositions];
            offsets = new long[expectedPositions];
        }

        /** Starts a row; {@code key} is {@code topic@group}. */
        public Builder row(String key, boolean replaces) {
            if (rows == keys.length) {
                keys = Arrays.copyOf(keys, 2 * rows);
                starts = Arrays.copyOf(starts, 2 * rows);
            }
            keys[rows] = key;
            starts[rows] = positions;
            replace.set(rows, replaces);
            rows++;
            return this;
        }

        /** Adds a position that is not held. See {@link #position(int, long, boolean)}. */
        public Builder position(int queueId, long offset) {
            return position(queueId, offset, false);
        }

        /**
         * Adds a position to the last row.
         *
         * @throws InvalidFieldException if the queue id is negative, or not above the row's previous queue id
         */
        public Builder position(int queueId, long offset, boolean isHeld) {
            if (rows == 0) {
                throw new IllegalStateException("queueId=" + queueId + " was added before the first row");
            }
            int previous = positions == starts[rows - 1] ? -1 : queueIds[positions - 1];
            if (queueId <= previous) {
                throw BodyReader.corruption(
                        "queueId=" + queueId + " in row " + (rows - 1) + ", expected more than " + previous);
            }
            if (positions == queueIds.length) {
                queueIds = Arrays.copyOf(queueIds, 2 * positions);
                offsets = Arrays.copyOf(offsets, 2 * positions);
            }
            queueIds[positions] = queueId;
            offsets[positions] = offset;
            if (isHeld) {
                held.set(positions);
            }
            positions++;
            return this;
        }

        public BrokerRowsBody build() {
            return new BrokerRowsBody(this);
        }

        private int end(int row) {
            return row + 1 == rows ? positions : starts[row + 1];
        }

        private long encodedBytes() {
            long bytes = 1L + ByteWriter.varintBytes(rows);
            for (int row = 0; row < rows; row++) {
                long keyBytes = keys[row].getBytes(StandardCharsets.UTF_8).length;
                bytes += ByteWriter.varintBytes(keyBytes)
                        + keyBytes
                        + 1
                        + ByteWriter.varintBytes(end(row) - starts[row]);
            }
            for (int i = 0; i < positions; i++) {
                bytes += ByteWriter.varintBytes(queueIds[i]) + ByteWriter.varintBytes(offsets[i]) + 1;
            }
            return bytes;
        }
    }
}
