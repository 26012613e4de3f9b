package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a data entry as JRaft's version 2 encoder writes it. A starting JVM would spend longer on compiling protobuf
 * than on reading the log. All other bytes, valid or not, are left to JRaft's decoder.
 *
 * <pre>
 * BB D2 01 00 00 00    magic, version, reserved
 * 08 02                type: data
 * 10 varint            term
 * 18 varint            index
 * 32 varint bytes      data, up to the end
 * </pre>
 */
final class DataEntryDecoder {
    private static final byte[] PREFIX = {(byte) 0xBB, (byte) 0xD2, 1, 0, 0, 0, 0x08, 2};
    private static final int TERM = 0x10;
    private static final int INDEX = 0x18;
    private static final int DATA = 0x32;
    private static final long NO_FIELD = -1;

    private final byte[] bytes;
    private final int end;
    private int at = PREFIX.length;

    private DataEntryDecoder(byte[] bytes, int end) {
        this.bytes = bytes;
        this.end = end;
    }

    /** Decodes the first {@code length} bytes, or returns null if they have any other form. The entry shares the array. */
    static @Nullable LogEntry decode(byte[] bytes, int length) {
        if (length < PREFIX.length || !Arrays.equals(bytes, 0, PREFIX.length, PREFIX, 0, PREFIX.length)) {
            return null;
        }
        DataEntryDecoder fields = new DataEntryDecoder(bytes, length);
        long term = fields.next(TERM);
        long index = fields.next(INDEX);
        long dataBytes = fields.next(DATA);
        if (term == NO_FIELD || index == NO_FIELD || dataBytes < 1 || dataBytes != length - fields.at) {
            return null;
        }
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.getId().setIndex(index);
        entry.getId().setTerm(term);
        entry.setData(ByteBuffer.wrap(bytes, fields.at, length - fields.at).slice());
        return entry;
    }

    /** Reads this tag and a varint of at most 63 bits. */
    private long next(int tag) {
        if (at == end || bytes[at++] != tag) {
            return NO_FIELD;
        }
        long value = 0;
        for (int shift = 0; shift < Long.SIZE - 1 && at < end; shift += 7) {
            byte part = bytes[at++];
            value |= (part & 0x7fL) << shift;
            if (part >= 0) {
                return value;
            }
        }
        return NO_FIELD;
    }
}
