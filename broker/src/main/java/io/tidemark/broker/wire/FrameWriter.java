package io.tidemark.broker.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** A growing buffer. ByteArrayOutputStream would take a lock for each byte. */
final class FrameWriter {
    static final int VARINT_BYTES_MAX = 10;

    private byte[] bytes = new byte[256];
    private int size;

    /** Writes a varint. Below 128, that is the same as a uint8. */
    FrameWriter varint(long value) {
        reserve(VARINT_BYTES_MAX);
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    FrameWriter text(String text) {
        byte[] utf8 = text.getBytes(UTF_8);
        return varint(utf8.length).append(utf8, utf8.length);
    }

    FrameWriter append(FrameWriter other) {
        return append(other.bytes, other.size);
    }

    int size() {
        return size;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    private FrameWriter append(byte[] more, int length) {
        reserve(length);
        System.arraycopy(more, 0, bytes, size, length);
        size += length;
        return this;
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (size + more));
        }
    }
}
