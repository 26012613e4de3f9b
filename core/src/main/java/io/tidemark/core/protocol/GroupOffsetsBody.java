package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The body of a successful response to {@link RequestCode#DESCRIBE_GROUP} or {@link RequestCode#LIST_OFFSETS}: one page
 * of positions with their offsets. A page contains whole rows, each sorted by queue id. Names are not validated here.
 *
 * <pre>
 * uint8 version = 1
 * varint n   n strings: varint length, UTF-8
 * varint n   n rows: varint broker, varint topic, varint group       places in the table of strings
 * varint p   p positions: varint row, varint queueId                 row: place in the table of rows
 *            p offsets: varint, in the order of the positions
 * varint h   h places of positions that a reset holds, ascending
 *            for each row: varint moved, varint committed            seconds since 1970, or 0
 * </pre>
 *
 * Varints are unsigned 64-bit LEB128. Unlike a request, a page may be empty, which happens after the last row.
 */
public final class GroupOffsetsBody {

    private static final int VERSION = 1;

    private static final String HELD = "held";

    private final PositionList positions;
    private final long[] offsets;

    /** Indexes of the held positions. */
    private final BitSet held;

    private final RowTimes times;

    private GroupOffsetsBody(PositionList positions, long[] offsets, BitSet held, RowTimes times) {
        this.positions = positions;
        this.offsets = offsets;
        this.held = held;
        this.times = times;
    }

    /** For each row, the times of the last offset change and the last commit. */
    private static final class RowTimes {

        long[] moved;
        long[] committed;

        RowTimes(int rows) {
            moved = new long[rows];
            committed = new long[rows];
        }

        void resize(int rows) {
            moved = Arrays.copyOf(moved, rows);
            committed = Arrays.copyOf(committed, rows);
        }
    }

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed; the field is {@code body}, {@code positions} or a part of
     *     a position
     */
    public static GroupOffsetsBody decode(byte[] bytes) {
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        PositionList positions = PositionList.readFrom(in, 0);
        long[] offsets = new long[positions.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = requireOffset(i, in.varint());
        }
        BitSet held = new BitSet();
        int count = in.count(HELD, 1);
        int previous = -1;
        for (int i = 0; i < count; i++) {
            int place = in.index(HELD, offsets.length);
            if (place <= previous) {
                throw new InvalidFieldException(
                        FieldName.BODY, "body: the held indexes must increase, but " + place + " follows " + previous);
            }
            held.set(place);
            previous = place;
        }
        RowTimes times = new RowTimes(positions.rowCount());
        for (int row = 0; row < positions.rowCount(); row++) {
            times.moved[row] = in.varint();
            times.committed[row] = in.varint();
        }
        in.end();
        return new GroupOffsetsBody(positions, offsets, held, times);
    }

    private static long requireOffset(int i, long offset) {
        if (offset < 0) {
            throw InvalidFieldException.bad(
                    FieldName.ofPosition(i, FieldName.OFFSET), Long.toString(offset), "0 or more");
        }
        return offset;
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(positions.expectedBytes(5));
        out.u8(VERSION);
        positions.writeTo(out);
        for (long offset : offsets) {
            out.varint(offset);
        }
        out.varint(held.cardinality());
        held.stream().forEach(out::varint);
        for (int row = 0; row < positions.rowCount(); row++) {
            out.varint(times.moved[row]);
            out.varint(times.committed[row]);
        }
        return out.take();
    }

    /** Returns the positions; empty for a page after the last row. */
    public PositionList positions() {
        return positions;
    }

    /** Returns the offset of the i-th position: the next message to read. */
    public long offset(int i) {
        return offsets[i];
    }

    /** Returns whether the i-th position is held. Commits to a held position take no effect until it is released. */
    public boolean held(int i) {
        return held.get(i);
    }

    /**
     * Returns when an offset in the row last changed, in seconds since the epoch by the leader's clock. Returns 0 if
     * that was before the responding node loaded its table.
     *
     * @param row a row index from {@link PositionList#rowOf}
     */
    public long movedSeconds(int row) {
        return times.moved[row];
    }

    /**
     * Returns when an offset in the row was last committed or reset, even to the same value. The unit and the meaning
     * of 0 are as for {@link #movedSeconds}.
     */
    public long committedSeconds(int row) {
        return times.committed[row];
    }

    /** Builds one body. Not thread-safe and not reusable. */
    public static final class Builder {

        private final PositionList.Builder positions = new PositionList.Builder();
        private final BitSet held = new BitSet();
        private long[] offsets = new long[16];
        private final RowTimes times = new RowTimes(4);

        private Builder() {}

        /**
         * Adds a position; {@code broker} is "" for the default one.
         *
         * @throws InvalidFieldException when the offset is negative
         */
        public Builder add(String broker, String topic, String group, int queueId, long offset, boolean isHeld) {
            int place = positions.size();
            if (place == offsets.length) {
                offsets = Arrays.copyOf(offsets, 2 * offsets.length);
            }
            offsets[place] = requireOffset(place, offset);
            held.set(place, isHeld);
            positions.add(broker, topic, group, queueId);
            return this;
        }

        /**
         * Sets {@link GroupOffsetsBody#movedSeconds} and {@link GroupOffsetsBody#committedSeconds} for the row of the
         * most recently added position.
         */
        public Builder rowTimes(long movedSeconds, long committedSeconds) {
            int row = positions.lastRow();
            if (row >= times.moved.length) {
                times.resize(2 * row);
            }
            times.moved[row] = movedSeconds;
            times.committed[row] = committedSeconds;
            return this;
        }

        /**
         * Builds the body.
         *
         * @throws InvalidFieldException if there are more than {@link CommitOffsetsBody#POSITIONS_MAX} positions
         */
        public GroupOffsetsBody build() {
            PositionList built = positions.build(0);
            times.resize(built.rowCount());
            return new GroupOffsetsBody(built, Arrays.copyOf(offsets, built.size()), held, times);
        }
    }
}
