package io.tidemark.table.command;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads a command's fields, each of which has one valid encoding. Throws {@link IllegalArgumentException} at any other. */
final class EntryReader extends ByteReader {

    EntryReader(byte[] bytes, int from, int end) {
        super(bytes, from, end);
    }

    long readVarint() {
        int from = position();
        long value = varint();
        if (value < 0) {
            throw invalid("varint has more than 63 bits");
        } else if (position() - from != ByteWriter.varintBytes(value)) {
            throw invalid("varint is not in its shortest encoding");
        }
        return value;
    }

    /**
     * Reads a varint and checks that its value is between {@code least} and {@code most}, inclusive. {@code what} is
     * the field's name in error messages.
     */
    int readVarint(String what, int least, int most) {
        long value = readVarint();
        if (value < least || value > most) {
            throw invalid("%s=%s, expected %s to %s".formatted(what, value, least, most));
        }
        return (int) value;
    }

    /**
     * Reads a length-prefixed ASCII string of {@code least} to {@code most} bytes. {@code what} is the length field's
     * name in error messages.
     */
    String readAscii(String what, int least, int most) {
        return string(what, readVarint(what, least, most), StandardCharsets.ISO_8859_1);
    }

    /** Reads a length-prefixed UTF-8 string of at most {@code most} bytes, like {@link #readAscii}. */
    String readUtf8(String what, int most) {
        byte[] encoded = readAscii(what, 0, most).getBytes(StandardCharsets.ISO_8859_1);
        String text = new String(encoded, StandardCharsets.UTF_8);
        if (!Arrays.equals(text.getBytes(StandardCharsets.UTF_8), encoded)) {
            throw invalid(what + "=" + encoded.length + ", but those bytes are not valid UTF-8");
        }
        return text;
    }

    /** Reads and validates a length-prefixed row key. */
    String readRowKey() {
        return RowKey.requireValid(readAscii("keyLength", 1, RowKey.LENGTH_MAX));
    }

    /** Reads and validates a length-prefixed broker name; "" is the default broker. */
    String readBroker() {
        return RowKey.requireBroker(readAscii("brokerLength", 0, RowKey.LENGTH_MAX));
    }
}
