package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.error.LogEntryCorruptedException;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.StartFault;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft log on RocksDB, fully verified before the node may use it. JRaft's log thread writes, and any thread reads.
 *
 * <p>It replaces JRaft's {@code RocksDBLogStorage}, which has these problems:
 *
 * <ul>
 *   <li>If RocksDB cannot open the log or read an entry, JRaft only logs the reason, and the caller cannot get it. This
 *       class reports the reason to the {@link StartFault}.
 *   <li>JRaft keeps configurations in a second column family, and truncates the two in separate writes. A crash in
 *       between revives an uncommitted configuration, and a corrupt configuration is skipped with a warning. This class
 *       reads configurations from the log itself.
 *   <li>When an installed snapshot replaces a diverging log, JRaft's {@code reset} leaves a last entry with term 0 or
 *       from the discarded log. After a restart, the node misreports its progress in elections. This class empties the
 *       log.
 *   <li>JRaft registers its options once per process, in a static table.
 * </ul>
 */
final class VerifiedLogStorage implements LogStorage {

    private static final Logger LOG = LoggerFactory.getLogger(VerifiedLogStorage.class);

    /** How long a dropped entry stays readable. Far longer than any pause between JRaft's index check and its read. */
    private static final int REMOVED_AFTER_SECONDS = 10;

    private final DataDirectory directory;
    private final InspectedLog inspected;
    private final boolean sync;
    private final StartFault fault;
    private final ConfigurationHistory configurations;
    private final LongConsumer logged;
    private final Consumer<RuntimeException> onCorruption;

    /** The read lock is held while the database is used, and the write lock while it is opened or closed. */
    private final ReadWriteLock open = new ReentrantReadWriteLock();

    /**
     * Runs delayed removals. JRaft's pool is not used, because it also wakes the replicators. Four removals blocked
     * behind a stalled write would exhaust it, and the followers would not get the entries that they need to take over.
     */
    private final ScheduledExecutorService removals = Threads.scheduler("log-removal");

    private @Nullable RocksLog log;
    private @Nullable LogEnd end;
    private LogTail tail = LogTail.none();

    private final LogMemory memory = new LogMemory();

    private volatile long firstIndex = 1;

    /** The index of the last entry, or 0 if the log is empty. Written by the log thread. */
    private volatile long lastIndex;

    /** The number of writes started. Accessed only by the log thread. */
    private long writes;

    private volatile long writeInFlight;

    /**
     * Creates the storage.
     *
     * @param inspected supplies the log if it is already open and verified
     * @param sync whether an append is fsynced before it returns
     * @param logged receives the duration of each append, in nanoseconds
     * @param onCorruption called when an entry has become unreadable; the node must then stop
     */
    VerifiedLogStorage(
            DataDirectory directory,
            InspectedLog inspected,
            boolean sync,
            StartFault fault,
            ConfigurationHistory configurations,
            LongConsumer logged,
            Consumer<RuntimeException> onCorruption) {
        this.directory = directory;
        this.inspected = inspected;
        this.sync = sync;
        this.fault = fault;
        this.configurations = configurations;
        this.logged = logged;
        this.onCorruption = onCorruption;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        open.writeLock().lock();
        try {
            if (log != null) {
                return true;
            }
            LogEnd openedEnd = StorageInspection.readLogEnd(directory);
            openedEnd.settle();
            InspectedLog.Verified verified = openVerified(openedEnd.recorded());
            for (ConfigurationEntry entry : verified.configurations()) {
                options.getConfigurationManager().add(entry);
                configurations.appended(entry);
            }
            try {
                adopt(verified, openedEnd);
            } catch (IOException e) {
                verified.log().close();
                throw e;
            }
            return true;
        } catch (StoreStartException e) {
            fault.report(e);
            LOG.error("the node cannot start: {}", e.getMessage());
            return false;
        } catch (IOException e) {
            fault.report(new DirectoryFailedException("write", directory.logEndFile(), e));
            LOG.error("the node cannot start: cannot record the end of the log file={}", directory.logEndFile(), e);
            return false;
        } finally {
            open.writeLock().unlock();
        }
    }

    private InspectedLog.Verified openVerified(LogEnd.Place recorded) throws StoreStartException {
        InspectedLog.Verified kept = inspected.take();
        if (kept != null) {
            kept.log().syncWrites(sync);
            return kept;
        }
        RocksLog opened = RocksLog.open(directory.log(), sync);
        try {
            List<ConfigurationEntry> found = new ArrayList<>();
            LogTail none = LogTail.none();
            return new InspectedLog.Verified(
                    opened, VerifiedLog.verify(opened, recorded, found::add, none), found, none);
        } catch (StoreStartException e) {
            opened.close();
            throw e;
        }
    }

    private void adopt(InspectedLog.Verified verified, LogEnd openedEnd) throws IOException {
        VerifiedLog.Extent extent = verified.extent();
        memory.opened(extent.terms());
        firstIndex = extent.firstIndex();
        lastIndex = extent.last().index();
        if (extent.end() > 0) {
            openedEnd.reached(
                    extent.last().index() == extent.end() ? extent.last() : new LogEnd.Place(extent.end(), 0));
        }
        log = verified.log();
        tail = verified.tail();
        end = openedEnd;
        LOG.info(
                "verified the log: first={} last=Place[index={}, term={}] directory={}",
                firstIndex,
                lastIndex,
                extent.last().term(),
                directory.log());
    }

    @Override
    public void shutdown() {
        open.writeLock().lock();
        try {
            if (log == null) {
                return;
            }
            removals.shutdownNow();
            recordEnd();
            log.close();
            log = null;
            end = null;
        } finally {
            open.writeLock().unlock();
        }
    }

    /** Records durably how far the log is fsynced; does nothing while it is not open. */
    void recordEnd() {
        open.readLock().lock();
        try {
            if (end != null) {
                end.record();
            }
        } catch (IOException e) {
            // Safe to continue: the file has the previous record or this one, and the log reaches both. See LogEnd.
            LOG.warn("cannot record the end of the log file={}", directory.logEndFile(), e);
        } finally {
            open.readLock().unlock();
        }
    }

    @Override
    public long getFirstLogIndex() {
        return firstIndex;
    }

    @Override
    public long getLastLogIndex() {
        return lastIndex;
    }

    /**
     * Reads an entry, including one that was dropped recently. Returns null if there is none.
     *
     * @throws LogEntryCorruptedException if the entry is corrupt. JRaft would treat null as term 0, and could vote for
     *     a node whose log is behind this one
     */
    @Override
    public @Nullable LogEntry getEntry(long index) {
        open.readLock().lock();
        try {
            if (log == null || index < 1) {
                return null;
            }
            LogEntry recent = memory.entry(index);
            if (recent != null) {
                return recent;
            }
            byte[] kept = tail.take(index);
            byte[] bytes = kept != null ? kept : log.entry(index);
            if (bytes == null) {
                return null;
            }
            StoredEntry stored = StoredEntry.decode(index, bytes, 0);
            if (!stored.problem().isEmpty()) {
                throw corruption(index, stored.problem(), null);
            }
            return stored.entry();
        } catch (RocksDBException e) {
            throw corruption(index, "cannot be read: " + e.getMessage(), e);
        } finally {
            open.readLock().unlock();
        }
    }

    /** Returns the term of an entry whose read would go to the disk, and 0 for any other index. Never blocks. */
    long termIfOnlyOnDisk(long index) {
        return index >= firstIndex && index <= lastIndex && memory.entry(index) == null ? memory.term(index) : 0;
    }

    private LogEntryCorruptedException corruption(long index, String problem, @Nullable RocksDBException cause) {
        LogEntryCorruptedException corruption = new LogEntryCorruptedException(
                "the entry with index=" + index + " " + problem + " directory=" + directory.log(), cause);
        onCorruption.accept(corruption);
        return corruption;
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        if (entries.isEmpty()) {
            return 0;
        }
        return change("append entries", (openLog, openEnd) -> append(entries, openLog, openEnd)) ? entries.size() : 0;
    }

    private void append(List<LogEntry> entries, RocksLog openLog, LogEnd openEnd) throws RocksDBException, IOException {
        long first = entries.get(0).getId().getIndex();
        long next = Math.max(lastIndex, firstIndex - 1) + 1;
        if (first > next) {
            throw new IllegalStateException("gap in the log: index=" + first + ", expected=" + next);
        }
        // A snapshot can overtake queued entries. Skip those before the first index, because the snapshot covers them.
        int covered = (int) Math.min(entries.size(), Math.max(0, firstIndex - first));
        List<byte[]> encoded = new ArrayList<>(entries.size() - covered);
        long term = 0;
        for (LogEntry entry : entries.subList(covered, entries.size())) {
            if (entry.getId().getIndex() != first + covered + encoded.size()
                    || entry.getId().getTerm() < term) {
                throw new IllegalStateException(
                        "entries are not in order: " + entry.getId() + ", first=" + first + " term=" + term);
            }
            term = entry.getId().getTerm();
            encoded.add(StoredEntry.encode(entry));
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                configurations.appended(VerifiedLog.configurationOf(entry));
            }
        }
        if (encoded.isEmpty()) {
            return;
        }
        tail.dropFrom(first);
        long begunNanos = System.nanoTime();
        openLog.append(first + covered, encoded);
        logged.accept(System.nanoTime() - begunNanos);
        LogEntry last = entries.get(entries.size() - 1);
        memory.appended(first + covered, entries.subList(covered, entries.size()));
        lastIndex = last.getId().getIndex();
        openEnd.reached(new LogEnd.Place(lastIndex, last.getId().getTerm()));
    }

    /**
     * Advances the first index, and removes the dropped entries after a delay. JRaft checks that an index is in the log
     * before it reads the entry for a follower, and halts the node if the entry has disappeared in between.
     */
    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return change("drop a prefix", (openLog, openEnd) -> {
            if (firstIndexKept <= firstIndex) {
                return;
            }
            tail.logBeginsAt(firstIndexKept);
            openLog.beginAt(firstIndexKept);
            firstIndex = firstIndexKept;
            memory.logBeginsAt(firstIndexKept);
            if (lastIndex < firstIndexKept) {
                lastIndex = 0;
                openEnd.reached(new LogEnd.Place(firstIndexKept - 1, 0));
            }
            Future<?> unused =
                    removals.schedule(() -> removeBefore(firstIndexKept), REMOVED_AFTER_SECONDS, TimeUnit.SECONDS);
        });
    }

    /** Deletes dropped entries before this index. After a failure, the next call deletes them. */
    void removeBefore(long index) {
        open.readLock().lock();
        try {
            if (log != null) {
                log.removeBefore(Math.min(index, firstIndex));
            }
        } catch (RocksDBException e) {
            LOG.warn("cannot delete compacted log entries: directory={}", directory.log(), e);
        } finally {
            open.readLock().unlock();
        }
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        return change("drop a suffix", (openLog, openEnd) -> {
            if (lastIndexKept >= lastIndex) {
                return;
            }
            openEnd.lowerTo(place(lastIndexKept));
            memory.dropFrom(lastIndexKept + 1);
            tail.dropFrom(lastIndexKept + 1);
            openLog.delete(lastIndexKept + 1, lastIndex + 1, firstIndex);
            configurations.suffixDropped(lastIndexKept);
            lastIndex = lastIndexKept < firstIndex ? 0 : lastIndexKept;
        });
    }

    @Override
    public boolean reset(long nextLogIndex) {
        return change("empty the log", (openLog, openEnd) -> {
            openEnd.lowerTo(new LogEnd.Place(nextLogIndex - 1, 0));
            memory.dropFrom(1);
            tail.dropFrom(1);
            openLog.delete(1, Math.max(lastIndex, firstIndex - 1) + 1, nextLogIndex);
            configurations.suffixDropped(nextLogIndex - 1);
            firstIndex = nextLogIndex;
            lastIndex = 0;
            openEnd.reached(new LogEnd.Place(nextLogIndex - 1, 0));
        });
    }

    private LogEnd.Place place(long index) {
        LogEntry entry = getEntry(index);
        return new LogEnd.Place(index, entry == null ? 0 : entry.getId().getTerm());
    }

    /** Returns the number of the write in progress, counted from 1, or 0 if there is none. Never blocks. */
    long writeInFlight() {
        return writeInFlight;
    }

    private boolean change(String what, Change change) {
        open.readLock().lock();
        try {
            writeInFlight = ++writes;
            if (log == null || end == null) {
                LOG.warn("cannot {}: the log is closed directory={}", what, directory.log());
                return false;
            }
            change.apply(log, end);
            return true;
        } catch (RocksDBException | IOException | IllegalStateException | LogEntryCorruptedException e) {
            // JRaft halts the node when a change of the log fails.
            LOG.error("cannot {} directory={}", what, directory.log(), e);
            return false;
        } finally {
            writeInFlight = 0;
            open.readLock().unlock();
        }
    }

    /** A change of the log while it is open. */
    private interface Change {

        void apply(RocksLog log, LogEnd end) throws RocksDBException, IOException;
    }
}
