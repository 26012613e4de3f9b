package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Writes one sample as a RocksDB table file. A file of its own is added atomically, is never compacted, and frees its
 * space as soon as it is deleted. Not thread-safe.
 *
 * <pre>
 * a row's value, per position:
 *   varint   the queue id minus the previous one
 *   signed   the offset minus the previous one
 *   varint   0 if the moved time is unknown, otherwise 1 + the seconds from the moved time to the sample's time
 * </pre>
 */
final class SampleFile implements AutoCloseable {

    private static final int ROWS_PER_PACE = 1_024;

    private final Path path;
    private final EnvOptions environment = new EnvOptions().setAllowFallocate(false);
    private final SstFileWriter writer;

    SampleFile(Path path, Options options) throws RocksDBException {
        this.path = path;
        this.writer = new SstFileWriter(environment, options);
        try {
            writer.open(path.toString());
        } catch (RocksDBException e) {
            closeWriter();
            throw e;
        }
    }

    /** Receives a sampled position, and returns whether to continue. */
    @FunctionalInterface
    interface Visitor {
        boolean position(int queueId, long offset, long movedSeconds);
    }

    /** A row with its key in the table, or with its {@linkplain HistoryKeys#nameOfRow name}. */
    private record NamedRow(String name, OffsetRow offsets) {}

    /**
     * Writes the positions of a table that belong in a sample of this level.
     *
     * @param pace runs after every few rows, and may pause
     */
    void putRows(FrozenOffsets table, Mark at, SampleLevel level, Runnable pace) throws RocksDBException {
        long firstSecond = level.firstSecond(at.timeMillis());
        // Names begin with the group. Sorting each group by itself stays within the CPU's cache.
        Map<String, List<NamedRow>> groups = new HashMap<>();
        int[] visited = {0};
        table.forEachRow((row, offsets) -> {
            if (movedSince(offsets, firstSecond)) {
                groups.computeIfAbsent(RowKey.group(row), group -> new ArrayList<>(1))
                        .add(new NamedRow(row, offsets));
            }
            if (++visited[0] % ROWS_PER_PACE == 0) {
                pace.run();
            }
        });
        byte[] prefix = HistoryKeys.sample(at.index(), level);
        ByteWriter value = new ByteWriter();
        for (String group : groups.keySet().stream().sorted().toList()) {
            List<NamedRow> rows = Objects.requireNonNull(groups.remove(group));
            rows.replaceAll(row -> new NamedRow(HistoryKeys.nameOfRow(row.name()), row.offsets()));
            rows.sort(Comparator.comparing(NamedRow::name));
            for (NamedRow row : rows) {
                encode(row.offsets(), firstSecond, at.timeMillis() / 1_000, value);
                put(HistoryKeys.row(prefix, row.name()), value.take());
                if (++visited[0] % ROWS_PER_PACE == 0) {
                    pace.run();
                }
            }
        }
    }

    private static boolean movedSince(OffsetRow offsets, long firstSecond) {
        for (int i = 0; i < offsets.size(); i++) {
            if (offsets.movedSeconds(i) >= firstSecond) {
                return true;
            }
        }
        return false;
    }

    private static void encode(OffsetRow offsets, long firstSecond, long sampleSeconds, ByteWriter value) {
        int queueId = 0;
        long offset = 0;
        for (int i = 0; i < offsets.size(); i++) {
            long moved = offsets.movedSeconds(i);
            if (moved >= firstSecond) {
                value.varint(offsets.queueId(i) - queueId)
                        .signed(offsets.offset(i) - offset)
                        .varint(moved == 0 ? 0 : 1 + sampleSeconds - moved);
                queueId = offsets.queueId(i);
                offset = offsets.offset(i);
            }
        }
    }

    /** Visits the positions in a row's value. Returns false if the visitor stopped. */
    static boolean decode(byte[] value, StoredSample sample, Visitor visitor) {
        ByteReader in = new ByteReader(value);
        int queueId = 0;
        long offset = 0;
        while (in.hasMore()) {
            queueId += (int) in.varint();
            offset += in.signed();
            long age = in.varint();
            if (!visitor.position(queueId, offset, age == 0 ? 0 : 1 + sample.timeMillis() / 1_000 - age)) {
                return false;
            }
        }
        return true;
    }

    /** Adds a record. Keys must ascend. */
    void put(byte[] key, byte[] value) throws RocksDBException {
        writer.put(key, value);
    }

    /** Adds the {@linkplain HistoryKeys#sampleEnd last key}, and fsyncs the file. */
    StoredSample finish(byte[] endKey) throws RocksDBException, IOException {
        put(endKey, new byte[0]);
        writer.finish();
        return StoredSample.ofEnd(endKey, Files.size(path));
    }

    Path path() {
        return path;
    }

    /** Deletes the file, unless the database has moved it. */
    @Override
    public void close() throws IOException {
        closeWriter();
        Files.deleteIfExists(path);
    }

    private void closeWriter() {
        writer.close();
        environment.close();
    }
}
