package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;

/**
 * The body of {@link RequestCode#QUERY_OFFSETS}: the requested positions, in the sender's order. Only the encoding is
 * validated here; names and queue ids may still be invalid.
 *
 * <pre>
 * uint8 version = 1
 * varint n   n strings: varint length, UTF-8
 * varint n   n rows: varint broker, varint topic, varint group       places in the table of strings
 * varint n   n positions: varint row, varint queueId                 row: place in the table of rows
 * </pre>
 *
 * Varints are unsigned LEB128 of 64 bits.
 */
public final class QueryOffsetsBody {

    private static final int VERSION = 1;

    private final PositionList positions;

    private QueryOffsetsBody(PositionList positions) {
        this.positions = positions;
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
    public static QueryOffsetsBody decode(byte[] bytes) {
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        PositionList positions = PositionList.readFrom(in);
        in.end();
        return new QueryOffsetsBody(positions);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(positions.expectedBytes(0));
        out.u8(VERSION);
        positions.writeTo(out);
        return out.take();
    }

    /** Returns the positions, at least one. */
    public PositionList positions() {
        return positions;
    }

    /** Builds one body. Not thread-safe and not reusable. */
    public static final class Builder {

        private final PositionList.Builder positions = new PositionList.Builder();

        private Builder() {}

        /** Adds a position; {@code broker} is "" for the default one. */
        public Builder add(String broker, String topic, String group, int queueId) {
            positions.add(broker, topic, group, queueId);
            return this;
        }

        /**
         * Builds the body.
         *
         * @throws InvalidFieldException if there are no positions, or more than {@link CommitOffsetsBody#POSITIONS_MAX}
         */
        public QueryOffsetsBody build() {
            return new QueryOffsetsBody(positions.build());
        }
    }
}
