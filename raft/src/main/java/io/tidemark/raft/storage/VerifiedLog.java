package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import io.tidemark.raft.start.DamagedStorageException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;

/**
 * Verifies a log from its first entry to its last, and collects its configurations. A failure names the bad index. The
 * log covers only a few snapshot intervals, so every start reads all of it.
 */
final class VerifiedLog {

    /**
     * The index range of a log.
     *
     * @param firstIndex the first index; there may be no entry yet
     * @param last the last entry, or {@link LogEnd.Place#NONE} when there is no entry
     * @param terms each term, by the index of its first entry in the log
     */
    record Extent(long firstIndex, LogEnd.Place last, Map<Long, Long> terms) {

        /** Returns the last index that the log, or the snapshot before it, covers. */
        long end() {
            return Math.max(last.index(), firstIndex - 1);
        }
    }

    private final RocksLog log;
    private final LogEnd.Place recorded;
    private final Consumer<ConfigurationEntry> configurations;
    private final LogTail tail;
    private final long firstIndex;

    private final Map<Long, Long> terms = new HashMap<>();
    private LogEnd.Place last = LogEnd.Place.NONE;

    private VerifiedLog(RocksLog log, LogEnd.Place recorded, Consumer<ConfigurationEntry> configurations, LogTail tail)
            throws DamagedStorageException, RocksDBException {
        this.log = log;
        this.recorded = recorded;
        this.configurations = configurations;
        this.tail = tail;
        Long first = log.firstIndex();
        if (first == null || first < 1) {
            throw corruption("its first index is not recorded");
        }
        this.firstIndex = first;
    }

    /**
     * Verifies a log.
     *
     * @param recorded the recorded end, which the log must reach
     * @param configurations receives the configurations in the log
     * @param tail is offered every verified entry
     * @throws DamagedStorageException if an entry is missing or corrupt, a term decreases, or the log ends before the
     *     record
     */
    static Extent verify(RocksLog log, LogEnd.Place recorded, Consumer<ConfigurationEntry> configurations, LogTail tail)
            throws DamagedStorageException {
        try {
            VerifiedLog verified = new VerifiedLog(log, recorded, configurations, tail);
            log.forEachFrom(verified.firstIndex, verified::take);
            Extent extent = new Extent(verified.firstIndex, verified.last, verified.terms);
            verified.requireReaches(extent);
            return extent;
        } catch (RocksDBException e) {
            throw StorageInspection.unreadable(log.directory(), e);
        }
    }

    private boolean take(byte[] key, byte[] value) throws DamagedStorageException {
        long expected = last.index() == 0 ? firstIndex : last.index() + 1;
        if (key.length != Long.BYTES || RocksLog.indexOf(key) != expected) {
            throw corruption("the entry with index=" + expected + " is missing");
        }
        StoredEntry stored = StoredEntry.decode(expected, value, last.term());
        LogEntry entry = stored.entry();
        if (entry == null || !stored.problem().isEmpty()) {
            throw corruption("the entry with index=" + expected + " " + stored.problem());
        }
        long term = entry.getId().getTerm();
        String contradiction = recorded.contradiction(expected, term);
        if (!contradiction.isEmpty()) {
            throw corruption("the entry with index=" + expected + " " + contradiction);
        }
        if (term != last.term()) {
            terms.put(expected, term);
        }
        last = new LogEnd.Place(expected, term);
        if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
            configurations.accept(configurationOf(entry));
        }
        tail.offer(expected, value);
        return true;
    }

    private void requireReaches(Extent extent) throws DamagedStorageException {
        if (extent.end() < recorded.index()) {
            throw corruption("the log ends at index=" + extent.end() + ", but entries up to index=" + recorded.index()
                    + " were acknowledged");
        }
    }

    static ConfigurationEntry configurationOf(LogEntry entry) {
        Configuration old = entry.getOldPeers() == null
                ? new Configuration()
                : new Configuration(entry.getOldPeers(), entry.getOldLearners());
        return new ConfigurationEntry(
                new LogId(entry.getId().getIndex(), entry.getId().getTerm()),
                new Configuration(entry.getPeers(), entry.getLearners()),
                old);
    }

    private DamagedStorageException corruption(String corruption) {
        return new DamagedStorageException(log.directory(), corruption, StorageInspection.REMEDY);
    }
}
