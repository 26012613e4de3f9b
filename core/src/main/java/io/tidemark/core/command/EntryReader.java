package io.tidemark.core.command;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.RowKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads a command's fields sequentially, never past {@code end}. Not thread-safe. */
final class EntryReader {

    private final byte[] bytes;
    private final int end;
    private int at;

    EntryReader(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.at = from;
        this.end = end;
    }

    int remaining() {
        return end - at;
    }

    long readVarint() throws DamagedCommandException {
        long value = 0;
        for (int shift = 0; shift < Varint.LONG_BYTES_MAX * 7; shift += 7) {
            if (at == end) {
                throw corruption("truncated varint");
            }
            byte next = bytes[at++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                if (next == 0 && shift > 0) {
                    throw corruption("varint is not in its shortest encoding");
                }
                return value;
            }
        }
        throw corruption("varint has more than 63 bits");
    }

    /**
     * Reads a varint and checks that its value is between {@code least} and {@code most}, inclusive. {@code what} is
     * the field's name in error messages.
     */
    int readVarint(String what, int least, int most) throws DamagedCommandException {
        long value = readVarint();
        if (value < least || value > most) {
            throw corruption("%s=%s, expected %s to %s".formatted(what, value, least, most));
        }
        return (int) value;
    }

    /**
     * Reads a length-prefixed ASCII string of {@code least} to {@code most} bytes. {@code what} is the length field's
     * name in error messages.
     */
    String readAscii(String what, int least, int most) throws DamagedCommandException {
        int length = readVarint(what, least, most);
        // Checked after reading the length, so that remaining() excludes the length prefix.
        if (length > remaining()) {
            throw corruption("%s=%s, expected at most %s".formatted(what, length, remaining()));
        }
        String text = new String(bytes, at, length, StandardCharsets.ISO_8859_1);
        at += length;
        return text;
    }

    /** Reads a length-prefixed UTF-8 string of at most {@code most} bytes, like {@link #readAscii}. */
    String readUtf8(String what, int most) throws DamagedCommandException {
        byte[] encoded = readAscii(what, 0, most).getBytes(StandardCharsets.ISO_8859_1);
        String text = new String(encoded, StandardCharsets.UTF_8);
        if (!Arrays.equals(text.getBytes(StandardCharsets.UTF_8), encoded)) {
            throw corruption(what + "=" + encoded.length + ", but those bytes are not valid UTF-8");
        }
        return text;
    }

    /** Reads and validates a length-prefixed row key. */
    String readRowKey() throws DamagedCommandException {
        String key = readAscii("keyLength", 1, RowKey.LENGTH_MAX);
        try {
            return RowKey.requireValid(key);
        } catch (InvalidPositionException e) {
            throw corruption("key", e);
        }
    }

    /** Reads and validates a length-prefixed broker name; "" is the default broker. */
    String readBroker() throws DamagedCommandException {
        try {
            return RowKey.requireBroker(readAscii("brokerLength", 0, RowKey.LENGTH_MAX));
        } catch (InvalidPositionException e) {
            throw corruption("broker", e);
        }
    }

    /** Creates the exception for an invalid name or value. */
    DamagedCommandException corruption(String what, IllegalArgumentException cause) {
        DamagedCommandException corrupt = corruption(what + ": " + cause.getMessage());
        corrupt.initCause(cause);
        return corrupt;
    }

    /** Checks that the body has no trailing bytes. */
    void requireEnd() throws DamagedCommandException {
        if (remaining() > 0) {
            throw corruption("bytes left=" + remaining());
        }
    }

    DamagedCommandException corruption(String what) {
        return new DamagedCommandException("at=" + at + ": " + what);
    }
}
