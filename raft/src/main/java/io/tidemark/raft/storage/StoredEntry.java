package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.V2Decoder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A decoded log entry and the result of its verification. An entry is stored in JRaft's version 2 encoding, followed by
 * a big-endian CRC32C of those bytes.
 *
 * <p>JRaft's own entry checksum is not used. It is computed byte by byte in Java, once on the leader and twice on every
 * follower, whereas CRC32C is a CPU instruction.
 *
 * @param entry null if the bytes cannot be decoded
 * @param problem the problem, as text to follow "the entry with index=N"; "" if there is none
 */
record StoredEntry(@Nullable LogEntry entry, String problem) {

    /** Encodes an entry for {@link #decode}. */
    static byte[] encode(LogEntry entry) {
        byte[] encoded = LogEntryV2CodecFactory.getInstance().encoder().encode(entry);
        byte[] stored = Arrays.copyOf(encoded, encoded.length + Integer.BYTES);
        ByteBuffer.wrap(stored).putInt(encoded.length, checksum(stored, encoded.length));
        return stored;
    }

    /**
     * Decodes and verifies an entry.
     *
     * @param index the index at which the bytes are stored
     * @param termBefore the term of the previous entry, or 0
     */
    static StoredEntry decode(long index, byte[] stored, long termBefore) {
        int length = stored.length - Integer.BYTES;
        if (length < 0) {
            return new StoredEntry(null, "cannot be read");
        }
        boolean whole = ByteBuffer.wrap(stored).getInt(length) == checksum(stored, length);
        LogEntry entry = decodeAt(index, stored, length);
        if (!whole) {
            return new StoredEntry(entry, "fails its checksum");
        }
        if (entry == null) {
            return new StoredEntry(null, "cannot be read");
        }
        long term = entry.getId().getTerm();
        if (term < termBefore || term < 1) {
            return new StoredEntry(entry, "has term=" + term + ", but the previous entry has term=" + termBefore);
        }
        return new StoredEntry(entry, "");
    }

    /**
     * Returns the entry, or null if the bytes are invalid or belong to another index. Uses the version 2 decoder
     * directly: JRaft's factory could parse corrupt bytes as version 1, which allocates lists of unchecked length.
     */
    private static @Nullable LogEntry decodeAt(long index, byte[] stored, int length) {
        try {
            LogEntry entry = V2Decoder.INSTANCE.decode(Arrays.copyOf(stored, length));
            if (entry == null || entry.getId().getIndex() != index) {
                return null;
            }
            boolean withoutMembers = entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION && entry.getPeers() == null;
            return withoutMembers ? null : entry;
        } catch (RuntimeException e) {
            // JRaft's decoder returns null for most corruption, but throws on an invalid member address.
            return null;
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
