package io.tidemark.core.codec;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads what {@link ByteWriter} wrote. Checks every length against the remaining bytes before allocating. A format's
 * reader adds its own fields, and may choose the exception for invalid input. Not thread-safe.
 */
public class ByteReader {

    private final byte[] bytes;
    private final int end;
    private int at;

    public ByteReader(byte[] bytes) {
        this(bytes, 0);
    }

    public ByteReader(byte[] bytes, int from) {
        this(bytes, from, bytes.length);
    }

    public ByteReader(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.at = from;
        this.end = end;
    }

    /** Returns the exception for invalid input. */
    protected RuntimeException invalid(String problem) {
        return new IllegalArgumentException(problem);
    }

    /** Returns the index of the next byte. */
    public final int position() {
        return at;
    }

    public final int remaining() {
        return end - at;
    }

    public final boolean hasMore() {
        return at < end;
    }

    public final int u8() {
        if (at >= end) {
            throw invalid("truncated at byte " + end);
        }
        return bytes[at++] & 0xFF;
    }

    public final long u64() {
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = (value << Byte.SIZE) | u8();
        }
        return value;
    }

    public final long varint() {
        long value = 0;
        for (int i = 0; i < ByteWriter.VARINT_BYTES_MAX; i++) {
            if (at >= end) {
                throw invalid("truncated varint");
            }
            byte next = bytes[at++];
            if (i == ByteWriter.VARINT_BYTES_MAX - 1 && (next & 0xFE) != 0) {
                break;
            }
            value |= (next & 0x7FL) << (7 * i);
            if (next >= 0) {
                return value;
            }
        }
        throw invalid("the varint before at=" + at + " has more than 64 bits");
    }

    public final long signed() {
        long zigzag = varint();
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    /** Reads an element count, and checks that so many elements of at least {@code bytesEach} bytes can follow. */
    public final int count(String what, int bytesEach) {
        long count = varint();
        if (count < 0 || count > remaining() / bytesEach) {
            throw invalid(what + "=" + Long.toUnsignedString(count) + " remainingBytes=" + remaining());
        }
        return (int) count;
    }

    public final byte[] sized() {
        int from = skip("length", count("length", 1));
        return Arrays.copyOfRange(bytes, from, at);
    }

    public final String text() {
        return string("stringBytes", count("stringBytes", 1), StandardCharsets.UTF_8);
    }

    /** Decodes the next bytes. {@code what} is the length's name in error messages. */
    protected final String string(String what, int length, Charset charset) {
        return new String(bytes, skip(what, length), length, charset);
    }

    /** Skips the next bytes, and returns the index of the first. */
    protected final int skip(String what, int length) {
        if (length > remaining()) {
            throw invalid(what + "=" + length + ", expected at most " + remaining());
        }
        at += length;
        return at - length;
    }

    /** Checks that no bytes are left. */
    public final void end() {
        if (hasMore()) {
            throw invalid("at=" + at + " remainingBytes=" + remaining() + ", expected the end");
        }
    }
}
