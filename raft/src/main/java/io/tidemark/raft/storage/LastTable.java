package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.storage.StorageInspection.SavedTable;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommandFormatException;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest table of a stopped node: its newest snapshot plus every later log entry. A lone survivor cannot know
 * whether the last entries were committed. They are included, just as a new leader keeps the entries in its log.
 *
 * @param index the index of the last entry, of any type
 * @param term the term of the last entry
 * @param voters the voters' addresses in the newest configuration
 */
public record LastTable(OffsetTable table, long index, long term, List<Endpoint> voters) {

    private static final Logger LOG = LoggerFactory.getLogger(LastTable.class);

    /**
     * Reads the table without changing any file.
     *
     * @param initialFormatLevel the table's format level if there is no snapshot
     * @throws DamagedStorageException if the files are missing, corrupt or inconsistent
     * @throws DirectoryFailedException if this user may not read a file
     */
    public static LastTable read(DataDirectory directory, int initialFormatLevel)
            throws DamagedStorageException, DirectoryFailedException {
        directory.requireAccess();
        SavedTable saved = StorageInspection.readSnapshot(directory, new SnapshotTables())
                .orElseGet(
                        () -> new SavedTable(SnapshotMeta.getDefaultInstance(), OffsetTable.empty(initialFormatLevel)));
        LogEnd.Place recorded = StorageInspection.readLogEnd(directory).recorded();
        if (!RocksLog.exists(directory.log())) {
            throw StorageInspection.missing(directory.log());
        }
        Configuration[] newest = {new Configuration()};
        saved.meta().getPeersList().forEach(peer -> newest[0].addPeer(PeerId.parsePeer(peer)));
        try (RocksLog log = RocksLog.openReadOnly(directory.log(), false)) {
            LogEnd.Place last = StorageInspection.verify(
                            log, recorded, directory, saved.index(), entry -> newest[0] = entry.getConf())
                    .last();
            log.<DamagedStorageException>forEachFrom(saved.index() + 1, (key, value) -> {
                apply(RocksLog.indexOf(key), value, saved.table(), directory);
                return true;
            });
            List<Endpoint> voters =
                    newest[0].getPeers().stream().map(PeerId::getEndpoint).toList();
            return last.index() > saved.index()
                    ? new LastTable(saved.table(), last.index(), last.term(), voters)
                    : new LastTable(saved.table(), saved.index(), saved.meta().getLastIncludedTerm(), voters);
        } catch (RocksDBException e) {
            throw StorageInspection.unreadable(directory.log(), e);
        }
    }

    /** Applies a verified entry in the same way as the state machine. */
    private static void apply(long index, byte[] stored, OffsetTable table, DataDirectory directory)
            throws DamagedStorageException {
        LogEntry entry = StoredEntry.decode(index, stored, 0).entry();
        if (entry == null || entry.getType() != EntryType.ENTRY_TYPE_DATA) {
            return;
        }
        try {
            Command command = CommandCodec.decode(LogReading.data(entry));
            int unused = table.apply(index, entry.getId().getTerm(), command.timeMillis(), command::applyTo);
        } catch (CommandFormatException e) {
            throw new DamagedStorageException(
                    directory.log(),
                    "the entry with index=" + index + " cannot be read: " + e.getMessage(),
                    StorageInspection.REMEDY,
                    e);
        } catch (RuntimeException e) {
            boolean whole = table.read(view -> true); // throws if the entry was only partly applied
            LOG.error("cannot apply entry index={}, skipping it; whole={}", index, whole, e);
        }
    }
}
