package io.tidemark.core.protocol;

import java.nio.charset.StandardCharsets;

/** Reads a binary body sequentially. Checks every length against the remaining bytes before allocating. */
public final class BodyReader {

    private static final int VARINT_BYTES_MAX = 10;

    private final byte[] bytes;
    private int at;

    public BodyReader(byte[] bytes) {
        this(bytes, 0);
    }

    /** Starts at a {@link #position} of an earlier reader. */
    public BodyReader(byte[] bytes, int position) {
        this.bytes = bytes;
        this.at = position;
    }

    /** Returns the number of bytes before the next one. */
    public int position() {
        return at;
    }

    private int remaining() {
        return bytes.length - at;
    }

    public void version(int expected) {
        version(expected, expected);
    }

    /** Reads the version, which must be within the given bounds. */
    int version(int oldest, int newest) {
        int version = remaining() == 0 ? -1 : bytes[at++] & 0xFF;
        if (version < oldest || version > newest) {
            throw corruption("version=" + version + ", expected " + oldest + (newest == oldest ? "" : " to " + newest));
        }
        return version;
    }

    /** Reads a byte of flags, of which only those in {@code allowed} may be set. */
    public int flags(int allowed) {
        if (remaining() == 0) {
            throw corruption("truncated flags");
        }
        int flags = bytes[at++] & 0xFF;
        if ((flags & ~allowed) != 0) {
            throw corruption("flags=" + flags + " before at=" + at + ", expected at most " + allowed);
        }
        return flags;
    }

    /** Reads an unsigned 64-bit LEB128 number. */
    public long varint() {
        long value = 0;
        for (int i = 0; i < VARINT_BYTES_MAX; i++) {
            if (at == bytes.length) {
                throw corruption("truncated varint");
            }
            byte next = bytes[at++];
            if (i == VARINT_BYTES_MAX - 1 && (next & 0xFE) != 0) {
                break;
            }
            value |= (next & 0x7FL) << (7 * i);
            if (next >= 0) {
                return value;
            }
        }
        throw corruption("the varint before at=" + at + " has more than 64 bits");
    }

    /** Reads an element count, and checks that so many elements of at least {@code bytesEach} bytes can follow. */
    public int count(String what, int bytesEach) {
        long count = varint();
        if (count < 0 || count > remaining() / bytesEach) {
            throw corruption(what + "=" + Long.toUnsignedString(count) + " remainingBytes=" + remaining());
        }
        return (int) count;
    }

    /** Reads an index into a table of {@code size} elements. */
    public int index(String what, int size) {
        long index = varint();
        if (index < 0 || index >= size) {
            throw corruption(what + "=" + Long.toUnsignedString(index) + ", expected less than " + size);
        }
        return (int) index;
    }

    public String text() {
        int length = count("stringBytes", 1);
        String text = new String(bytes, at, length, StandardCharsets.UTF_8);
        at += length;
        return text;
    }

    /** Skips a string, and returns its place for {@link #textAt}. */
    int skipText() {
        int place = at;
        int length = count("stringBytes", 1);
        at += length;
        return place;
    }

    /** Decodes a string that was skipped. */
    String textAt(int place) {
        int resume = at;
        at = place;
        String text = text();
        at = resume;
        return text;
    }

    public void end() {
        if (remaining() != 0) {
            throw corruption("at=" + at + " remainingBytes=" + remaining() + ", expected the end");
        }
    }

    public static InvalidFieldException corruption(String what) {
        return new InvalidFieldException(FieldName.BODY, "body: " + what);
    }
}
