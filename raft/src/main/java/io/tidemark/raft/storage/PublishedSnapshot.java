package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets config/consumerOffset.json stand in for a snapshot that was left out, so that a large table is written once per interval and a
 * restart still replays only one interval of the log.
 *
 * <p>A running node records the file's index and checksum in the directory of its newest snapshot, with which the record
 * disappears. A starting node turns a copy of the file into a snapshot if the copy matches the record. Otherwise it starts from the
 * older snapshot, whose log is complete. Nothing therefore depends on the file.
 */
final class PublishedSnapshot {

    private static final Logger LOG = LoggerFactory.getLogger(PublishedSnapshot.class);

    private static final String RECORD = "published";

    /** What the copy must leave free, besides the room for RocksDB to rewrite the log when it opens. */
    private static final long SPARE_BYTES = 16 << 20;

    private PublishedSnapshot() {}

    /**
     * Records a file that has just been published, unless the newest snapshot is as recent or has other members.
     *
     * @param membersIndex the index of the log's latest configuration, read after the table was frozen
     */
    static void record(DataDirectory directory, SnapshotFile file, TableSummary table, long membersIndex)
            throws IOException {
        NewestSnapshot base = NewestSnapshot.find(directory).orElse(null);
        if (base == null || base.index() >= table.index() || base.index() < membersIndex) {
            return;
        }
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("index", Long.toString(table.index()));
        fields.put("term", Long.toString(table.term()));
        fields.put("previousIndex", read(base).getOrDefault("index", Long.toString(base.index())));
        fields.put("mark", SnapshotMark.text(SnapshotMark.of(table)));
        fields.put("bytes", Long.toString(file.bytes()));
        fields.put("fileCrc32c", Integer.toString(file.crc32c()));
        recordBeside(base.offsets()).write(fields);
    }

    /** Makes a snapshot of the published file if that is possible. Call with the directory's lock, before a snapshot is read. */
    static void adopt(DataDirectory directory, DiskSpace.Probe space) {
        try {
            NewestSnapshot base = NewestSnapshot.find(directory).orElse(null);
            Map<String, String> fields = base == null ? Map.of() : read(base);
            if (base == null || number(fields, "index") <= base.index()) {
                return;
            }
            long needed = number(fields, "bytes") + directory.logBytes() + SPARE_BYTES;
            if (space.freeBytes(directory.snapshots()) >= needed) {
                adopt(directory, base, fields);
            } else {
                LOG.info("the disk has less than bytes={} free; replaying the log from the last snapshot", needed);
            }
        } catch (IOException e) {
            LOG.warn(
                    "cannot start from file={}; replaying the log from the last snapshot",
                    directory.publishedFile(),
                    e);
        }
    }

    private static void adopt(DataDirectory directory, NewestSnapshot base, Map<String, String> fields)
            throws IOException {
        // JRaft deletes a directory of this name when it starts.
        Path temporary = directory.snapshots().resolve("temp");
        Path copy = temporary.resolve(DataDirectory.OFFSETS_FILE);
        SnapshotFile published = new SnapshotFile(
                directory.publishedFile(), number(fields, "bytes"), (int) number(fields, "fileCrc32c"));
        DurableFiles.deleteTree(temporary);
        Files.createDirectory(temporary);
        try {
            if (!published.copyIfUnchanged(copy)) {
                LOG.info(
                        "file={} has changed or is missing; replaying the log from the last snapshot",
                        published.path());
                return;
            }
            SnapshotMeta meta =
                    SnapshotMetaFile.read(base.offsets().resolveSibling(Snapshot.JRAFT_SNAPSHOT_META_FILE))
                            .meta()
                            .toBuilder()
                            .setLastIncludedIndex(number(fields, "index"))
                            .setLastIncludedTerm(number(fields, "term"))
                            .build();
            SnapshotMetaFile.write(
                    temporary.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE), meta, fields.getOrDefault("mark", ""));
            recordBeside(copy).write(fields);
            DurableFiles.moveIfThere(
                    temporary, temporary.resolveSibling(Snapshot.JRAFT_SNAPSHOT_PREFIX + meta.getLastIncludedIndex()));
            LOG.info("starting from file={} at index={}", published.path(), meta.getLastIncludedIndex());
        } finally {
            DurableFiles.deleteTree(temporary);
        }
    }

    /**
     * Drops the entries that JRaft would have dropped if the adopted file had been a snapshot: those up to the file before it. Does
     * nothing unless the newest snapshot was adopted.
     */
    static void compact(DataDirectory directory, RocksLog log) throws RocksDBException {
        try {
            NewestSnapshot newest = NewestSnapshot.find(directory).orElse(null);
            Map<String, String> fields = newest == null ? Map.of() : read(newest);
            if (newest != null && number(fields, "index") == newest.index()) {
                long kept = number(fields, "previousIndex") + 1;
                Long first = log.firstIndex();
                if (first != null && first < kept && log.entry(kept) != null) {
                    log.beginAt(kept);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot read directory={}; keeping the whole log", directory.snapshots(), e);
        }
    }

    /** Returns the record's fields; none if there is no intact record. */
    private static Map<String, String> read(NewestSnapshot snapshot) throws IOException {
        ChecksummedFile record = recordBeside(snapshot.offsets());
        try {
            return record.exists() ? record.read() : Map.of();
        } catch (CorruptFileException e) {
            LOG.warn("ignoring the corrupt file={}", record.path(), e);
            return Map.of();
        }
    }

    private static ChecksummedFile recordBeside(Path offsets) {
        return new ChecksummedFile(offsets.resolveSibling(RECORD), RECORD);
    }

    private static long number(Map<String, String> fields, String name) {
        return Long.parseLong(fields.getOrDefault(name, "0"));
    }
}
