package io.tidemark.core.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes fields into a growing buffer. Not thread-safe. */
public final class ByteWriter {

    /** Maximum size of a varint, in bytes. */
    static final int VARINT_BYTES_MAX = 10;

    private byte[] bytes;
    private int size;

    public ByteWriter() {
        this(64);
    }

    public ByteWriter(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    public ByteWriter u8(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
        return this;
    }

    /** Writes eight bytes, most significant first, so that keys sort by the number. */
    public ByteWriter u64(long value) {
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            u8((int) (value >>> shift));
        }
        return this;
    }

    /**
     * Writes an unsigned LEB128 number: seven bits per byte, least significant first, with the high bit set on every
     * byte but the last. A negative value takes ten bytes.
     */
    public ByteWriter varint(long value) {
        reserve(VARINT_BYTES_MAX);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /** Returns the number of bytes that {@link #varint} writes for a value. */
    public static int varintBytes(long value) {
        return (Long.SIZE - Long.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    /** Writes a signed number in zigzag encoding. */
    public ByteWriter signed(long value) {
        return varint((value << 1) ^ (value >> 63));
    }

    public ByteWriter raw(byte[] more) {
        reserve(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
        return this;
    }

    /** Writes ASCII text without a length. */
    public ByteWriter ascii(String text) {
        return raw(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Writes bytes after their length. */
    public ByteWriter sized(byte[] more) {
        return varint(more.length).raw(more);
    }

    /** Writes UTF-8 after its length in bytes. */
    public ByteWriter text(String text) {
        return sized(text.getBytes(StandardCharsets.UTF_8));
    }

    public int size() {
        return size;
    }

    /** Returns the content and empties the buffer. */
    public byte[] take() {
        byte[] content = Arrays.copyOf(bytes, size);
        size = 0;
        return content;
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
    }
}
