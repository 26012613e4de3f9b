package io.tidemark.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.RowKey;
import org.jspecify.annotations.Nullable;

/** Adds one broker's rows to a table that is being built, from the bytes of their names. Not thread-safe. Internal. */
public final class RowLoader {
    private final OffsetTable.Builder table;
    private final String broker;
    private final byte[] suffix;
    private final byte[] key = new byte[RowKey.LENGTH_MAX];

    /** @throws InvalidPositionException if the broker's name is invalid */
    public RowLoader(OffsetTable.Builder table, String broker) {
        this.table = table;
        this.broker = broker;
        this.suffix = RowKey.suffix(broker).getBytes(ISO_8859_1);
    }

    /** Calls {@link OffsetTable.Builder#addRow} with a range of {@code text}, but creates only one string for a usual name. */
    public @Nullable String add(byte[] text, int from, int length, long[] offsets, int size) {
        int keyLength = length + suffix.length;
        if (keyLength > key.length) {
            return null;
        }
        System.arraycopy(text, from, key, 0, length);
        if (!FormatLevel.isOldestRow(key, length)) {
            return table.addRow(broker, new String(key, 0, length, ISO_8859_1), offsets, size);
        }
        System.arraycopy(suffix, 0, key, length, suffix.length);
        return table.addValidRow(
                new String(key, 0, keyLength, ISO_8859_1), TableHash.rowHash(key, keyLength), offsets, size);
    }
}
