package io.tidemark.broker.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.ProtocolException;

/** Reads the values of a received frame, and checks each length against the remaining bytes. Not thread-safe. */
final class FrameReader {
    private final byte[] bytes;
    private final int end;
    private int position;

    FrameReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private FrameReader(byte[] bytes, int position, int end) {
        this.bytes = bytes;
        this.position = position;
        this.end = end;
    }

    static ProtocolException malformed(String problem) {
        return new ProtocolException("malformed response: " + problem);
    }

    int remaining() {
        return end - position;
    }

    /** Reads a big-endian integer of one, two or four bytes. Only four bytes can be negative. */
    int fixed(int size) throws ProtocolException {
        int value = 0;
        for (int i = skip(size); i < position; i++) {
            value = value << 8 | (bytes[i] & 0xff);
        }
        return value;
    }

    /** Reads a varint from 0 to {@code max}. */
    long varint(long max) throws ProtocolException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
            int next = fixed(1);
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                if (value > max) {
                    throw malformed("a number is " + value + ", expected at most " + max);
                }
                return value;
            }
        }
        throw malformed("a number has more than 63 bits");
    }

    /** Reads the number of the following items, each of which takes at least {@code itemBytesMin}. */
    int count(int itemBytesMin) throws ProtocolException {
        return (int) varint(remaining() / itemBytesMin);
    }

    String text(int length) throws ProtocolException {
        return new String(bytes, skip(length), length, UTF_8);
    }

    /** Skips bytes and returns a reader of them. */
    FrameReader slice(int length) throws ProtocolException {
        int start = skip(length);
        return new FrameReader(bytes, start, position);
    }

    void requireEnd() throws ProtocolException {
        if (remaining() > 0) {
            throw malformed(remaining() + " trailing bytes");
        }
    }

    private int skip(int length) throws ProtocolException {
        if (length < 0 || length > remaining()) {
            throw malformed("a value needs " + length + " bytes, but " + remaining() + " remain");
        }
        position += length;
        return position - length;
    }
}
