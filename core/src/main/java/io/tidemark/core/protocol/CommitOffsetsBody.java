package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;
import java.util.Arrays;

/**
 * The body of {@link RequestCode#COMMIT_OFFSETS}: positions with their offsets, in the sender's order. Only the
 * encoding is validated here; names, queue ids and offsets may still be invalid.
 *
 * <pre>
 * uint8 version = 1
 * the positions as {@link QueryOffsetsBody} has them
 * for each of them: varint offset
 * </pre>
 *
 * Varints are unsigned LEB128 of 64 bits.
 */
public final class CommitOffsetsBody {

    /** Maximum number of positions in a commit batch or a query batch. */
    public static final int POSITIONS_MAX = 65_536;

    private static final int VERSION = 1;

    private final PositionList positions;
    private final long[] offsets;

    private CommitOffsetsBody(PositionList positions, long[] offsets) {
        this.positions = positions;
        this.offsets = offsets;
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
    public static CommitOffsetsBody decode(byte[] bytes) {
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        CommitOffsetsBody body = readFrom(in);
        in.end();
        return body;
    }

    static CommitOffsetsBody readFrom(BodyReader in) {
        PositionList positions = PositionList.readFrom(in);
        long[] offsets = new long[positions.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = in.varint();
        }
        return new CommitOffsetsBody(positions, offsets);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(positions.expectedBytes(5));
        out.u8(VERSION);
        writeTo(out);
        return out.take();
    }

    void writeTo(ByteWriter out) {
        positions.writeTo(out);
        for (long offset : offsets) {
            out.varint(offset);
        }
    }

    /** Returns the positions, at least one. */
    public PositionList positions() {
        return positions;
    }

    /** Returns the offset of the i-th position. */
    public long offset(int i) {
        return offsets[i];
    }

    /** Builds one body. Not thread-safe and not reusable. */
    public static final class Builder {

        private final PositionList.Builder positions = new PositionList.Builder();
        private long[] offsets = new long[8];

        private Builder() {}

        /** Adds a position; {@code broker} is "" for the default one. */
        public Builder add(String broker, String topic, String group, int queueId, long offset) {
            int size = positions.size();
            if (size == offsets.length) {
                offsets = Arrays.copyOf(offsets, 2 * size);
            }
            offsets[size] = offset;
            positions.add(broker, topic, group, queueId);
            return this;
        }

        /**
         * Builds the body.
         *
         * @throws InvalidFieldException if there are no positions, or more than {@link #POSITIONS_MAX}
         */
        public CommitOffsetsBody build() {
            return new CommitOffsetsBody(positions.build(), Arrays.copyOf(offsets, positions.size()));
        }
    }
}
