package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.storage.StorageInspection.SavedTable;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * Copies a stopped node's snapshot and later log entries into new storage, in which that node is the only voter. The
 * entries are not folded into the snapshot, because the history records an entry only when the running node applies it.
 */
public final class ContinuedStorage {

    private static final int BATCH_BYTES = 4 << 20;

    private ContinuedStorage() {}

    /**
     * Creates the storage, durably.
     *
     * @param last what {@link LastTable#read} returned for {@code source}
     * @param target must have no storage yet
     * @param origin the cluster and node that the new storage is for
     */
    public static void create(
            DataDirectory source, LastTable last, DataDirectory target, SnapshotOrigin origin, Endpoint voter)
            throws StoreStartException, IOException {
        Optional<SavedTable> saved = StorageInspection.readSnapshot(source, new SnapshotTables());
        if (saved.isPresent()) {
            SavedTable snapshot = saved.get();
            NewStorage.create(
                    target,
                    origin,
                    snapshot.table().freeze(),
                    snapshot.index(),
                    snapshot.meta().getLastIncludedTerm(),
                    voter);
        } else {
            NewStorage.create(target);
        }
        try (RocksLog from = RocksLog.openReadOnly(source.log(), false);
                RocksLog to = RocksLog.open(target.log(), true)) {
            long next = saved.map(SavedTable::index).orElse(0L) + 1;
            while (next <= last.index()) {
                List<byte[]> batch = new ArrayList<>();
                long bytes = 0;
                for (long index = next; index <= last.index() && bytes < BATCH_BYTES; index++) {
                    byte[] entry = copy(from, index, voter);
                    batch.add(entry);
                    bytes += entry.length;
                }
                to.append(next, batch);
                next += batch.size();
            }
        } catch (RocksDBException e) {
            throw new IOException(
                    "cannot copy the log from " + source.log() + " to " + target.log() + ": " + e.getMessage(), e);
        }
        new RaftMetaFile(target).write(new RaftMetaFile.Promise(last.term(), PeerId.emptyPeer()));
        LogEnd end = LogEnd.open(target);
        end.reached(new LogEnd.Place(last.index(), last.term()));
        end.record();
    }

    /** Returns a stored entry. A configuration is replaced by one with only this voter. */
    private static byte[] copy(RocksLog log, long index, Endpoint voter) throws RocksDBException, IOException {
        byte[] stored = log.entry(index);
        LogEntry entry =
                stored == null ? null : StoredEntry.decode(index, stored, 0).entry();
        if (stored == null || entry == null) {
            throw new IOException(
                    "the entry with index=" + index + " in " + log.directory() + " can no longer be read");
        }
        if (entry.getType() != EntryType.ENTRY_TYPE_CONFIGURATION) {
            return stored;
        }
        LogEntry alone = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        alone.setId(entry.getId());
        alone.setPeers(List.of(new PeerId(voter, 0)));
        return StoredEntry.encode(alone);
    }
}
