package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * The body of a successful response to {@link RequestCode#QUERY_OFFSETS}: an offset, or none, for each position of the
 * request, in its order.
 *
 * <pre>
 * uint8 version = 1, or 2 if the request has times=true
 * varint n   n times: varint offset + 1, or 0 for no such position
 *            version 2 only, n times: varint moved, in seconds since 1970, or 0
 * </pre>
 */
public final class QueryOffsetsResponseBody {

    /** The offset of a position that does not exist. */
    public static final long NONE = -1;

    private static final int VERSION = 1;
    private static final int VERSION_WITH_TIMES = 2;

    private final long[] offsets;

    /** Null in version 1. */
    private final long @Nullable [] movedSeconds;

    private QueryOffsetsResponseBody(long[] offsets, long @Nullable [] movedSeconds) {
        this.offsets = offsets;
        this.movedSeconds = movedSeconds;
    }

    /**
     * Creates a response body.
     *
     * @param offsets at least 0 each, or {@link #NONE}
     */
    public static QueryOffsetsResponseBody of(long[] offsets) {
        for (int i = 0; i < offsets.length; i++) {
            requireOffset(i, offsets[i]);
        }
        return new QueryOffsetsResponseBody(offsets.clone(), null);
    }

    /** Creates a response body that also has the time at which each position last moved. */
    public static QueryOffsetsResponseBody of(long[] offsets, long[] movedSeconds) {
        if (movedSeconds.length != offsets.length) {
            throw new IllegalArgumentException("offsets=" + offsets.length + " movedSeconds=" + movedSeconds.length);
        }
        return new QueryOffsetsResponseBody(of(offsets).offsets, movedSeconds.clone());
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed or an offset is invalid
     */
    public static QueryOffsetsResponseBody decode(byte[] bytes) {
        BodyReader in = new BodyReader(bytes);
        int version = in.version(VERSION, VERSION_WITH_TIMES);
        long[] offsets = new long[in.count(FieldName.POSITIONS, 1)];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = in.varint() - 1;
            requireOffset(i, offsets[i]);
        }
        long[] movedSeconds = null;
        if (version == VERSION_WITH_TIMES) {
            movedSeconds = new long[offsets.length];
            for (int i = 0; i < offsets.length; i++) {
                movedSeconds[i] = in.varint();
            }
        }
        in.end();
        return new QueryOffsetsResponseBody(offsets, movedSeconds);
    }

    private static void requireOffset(int i, long offset) {
        if (offset < NONE) {
            throw InvalidFieldException.bad(
                    FieldName.ofPosition(i, FieldName.OFFSET), Long.toString(offset), "0 or more, or -1 for none");
        }
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(8 + 5 * offsets.length);
        out.u8(movedSeconds == null ? VERSION : VERSION_WITH_TIMES);
        out.varint(offsets.length);
        for (long offset : offsets) {
            out.varint(offset + 1);
        }
        if (movedSeconds != null) {
            for (long moved : movedSeconds) {
                out.varint(moved);
            }
        }
        return out.take();
    }

    public int size() {
        return offsets.length;
    }

    public boolean found(int i) {
        return offsets[i] != NONE;
    }

    /** Returns the offset of the i-th position (the next message to read), or {@link #NONE}. */
    public long offset(int i) {
        return offsets[i];
    }

    /**
     * Returns when the i-th position last moved, in seconds since the epoch by the leader's clock. Returns 0 if that is
     * unknown, or if the response has no times.
     */
    public long movedSeconds(int i) {
        return movedSeconds == null ? 0 : movedSeconds[i];
    }
}
