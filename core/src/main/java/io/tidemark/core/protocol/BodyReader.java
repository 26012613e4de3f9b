package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteReader;

/** Reads a binary body. Invalid input throws {@link InvalidFieldException}. */
public final class BodyReader extends ByteReader {

    private final byte[] bytes;

    public BodyReader(byte[] bytes) {
        this(bytes, 0);
    }

    /** Starts at a {@link #position} of an earlier reader. */
    public BodyReader(byte[] bytes, int position) {
        super(bytes, position);
        this.bytes = bytes;
    }

    public void version(int expected) {
        version(expected, expected);
    }

    /** Reads the version, which must be within the given bounds. */
    int version(int oldest, int newest) {
        int version = hasMore() ? u8() : -1;
        if (version < oldest || version > newest) {
            throw corruption("version=" + version + ", expected " + oldest + (newest == oldest ? "" : " to " + newest));
        }
        return version;
    }

    /** Reads a byte of flags, of which only those in {@code allowed} may be set. */
    public int flags(int allowed) {
        if (!hasMore()) {
            throw corruption("truncated flags");
        }
        int flags = u8();
        if ((flags & ~allowed) != 0) {
            throw corruption("flags=" + flags + " before at=" + position() + ", expected at most " + allowed);
        }
        return flags;
    }

    /** Reads an index into a table of {@code size} elements. */
    public int index(String what, int size) {
        long index = varint();
        if (index < 0 || index >= size) {
            throw corruption(what + "=" + Long.toUnsignedString(index) + ", expected less than " + size);
        }
        return (int) index;
    }

    /** Skips a string, and returns its place for {@link #textAt}. */
    int skipText() {
        int place = position();
        skip("stringBytes", count("stringBytes", 1));
        return place;
    }

    /** Decodes a string that was skipped. */
    String textAt(int place) {
        return new BodyReader(bytes, place).text();
    }

    @Override
    protected RuntimeException invalid(String problem) {
        return corruption(problem);
    }

    public static InvalidFieldException corruption(String what) {
        return new InvalidFieldException(FieldName.BODY, "body: " + what);
    }
}
