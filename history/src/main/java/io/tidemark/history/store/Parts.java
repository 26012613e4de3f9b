package io.tidemark.history.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The framing of exported history, for backups and for other nodes.
 *
 * <pre>
 * part:     "TMH" and the format version (1 byte), the length of the content (4), its CRC-32C (4), the content
 * content:  the part's number from 0 as a varint, and records; compressed with zlib
 * record:   START    text cluster id, Coverage
 *           EVENT    sized key, sized value; see Keys
 *           SAMPLE   sized key, sized value
 *           FINISH   Coverage
 * </pre>
 *
 * <p>History can expire during an export, so the records are complete only where both coverages say so.
 */
final class Parts {

    static final int START = 1;
    static final int EVENT = 2;
    static final int SAMPLE = 3;
    static final int FINISH = 4;

    /** A part ends with the record that reaches this size. */
    static final int RECORD_BYTES = 1 << 20;

    /** Allows for a last record of 65,536 positions. */
    private static final int BYTES_MAX = 4 << 20;

    private static final int MAGIC = ('T' << 24) | ('M' << 16) | ('H' << 8) | HistoryStore.VERSION;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    private Parts() {}

    static byte[] pack(byte[] records) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(compressed, deflater, 1 << 16)) {
            out.write(records);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        byte[] content = compressed.toByteArray();
        return ByteBuffer.allocate(HEADER_BYTES + content.length)
                .putInt(MAGIC)
                .putInt(content.length)
                .putInt(checksum(content))
                .put(content)
                .array();
    }

    /** Reads the next part, and returns its records. */
    static byte[] unpack(InputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(read(in, HEADER_BYTES));
        int magic = header.getInt();
        int length = header.getInt();
        if (magic != MAGIC || length < 0 || length > BYTES_MAX) {
            throw new IOException("it is corrupt, or is not a history export of this version of Tidemark");
        }
        byte[] content = read(in, length);
        if (header.getInt() != checksum(content)) {
            throw new IOException("it is corrupt: a part has a wrong checksum");
        }
        try (InputStream inflated = new InflaterInputStream(new ByteArrayInputStream(content))) {
            byte[] records = inflated.readNBytes(BYTES_MAX);
            if (inflated.read() >= 0) {
                throw new IOException("it is corrupt: a part has more than " + BYTES_MAX + " bytes");
            }
            return records;
        }
    }

    private static byte[] read(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new IOException("it is truncated");
        }
        return bytes;
    }

    private static int checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content);
        return (int) crc.getValue();
    }
}
