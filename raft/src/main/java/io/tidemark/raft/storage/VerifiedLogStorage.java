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
 * The Raft log on RocksDB, verified from its first entry to its last before the node may use it. JRaft's log thread
 * writes; any thread reads.
 *
 * <p>It is used in the place of JRaft's {@code RocksDBLogStorage}, which leaves open what a vote must not rest on:
 *
 * <ul>
 *   <li>A log that RocksDB refuses to open, or an entry it cannot read, is a line in JRaft's own log and no reason that
 *       a caller could get hold of. Here the reason goes to the {@link StartFault}.
 *   <li>It keeps configurations in a second column family and removes a suffix from the two in two writes. A crash in
 *       between brings a configuration back that was never committed; a damaged one there is skipped with a warning.
 *       Here they are found in the log itself.
 *   <li>After an installed snapshot replaced a diverging log, {@code reset} leaves an entry of term 0, or of the
 *       overruled log, as the last one. A node that restarts then claims in elections to be less far, or further, than
 *       it is. Here a reset log is empty.
 *   <li>Its options are registered once per process, in a static table.
 * </ul>
 */
final class VerifiedLogStorage implements LogStorage {

    private static final Logger LOG = LoggerFactory.getLogger(VerifiedLogStorage.class);

    /** How long a dropped entry can still be read: far longer than a thread stands between looking and reading. */
    private static final int REMOVED_AFTER_SECONDS = 10;

    private final DataDirectory directory;
    private final boolean sync;
    private final StartFault fault;
    private final ConfigurationHistory configurations;
    private final LongConsumer logged;
    private final Consumer<RuntimeException> onDamage;

    /** Held for reading while the database is used, for writing while it is opened or closed. */
    private final ReadWriteLock open = new ReentrantReadWriteLock();

    /**
     * Not JRaft's pool, which wakes the replicators: each removal waits behind a write that hangs, and four of them would leave
     * the followers without the entries that they need to take over.
     */
    private final ScheduledExecutorService removals = Threads.scheduler("log-removal");

    private @Nullable RocksLog log;
    private @Nullable LogEnd end;

    private volatile long firstIndex = 1;

    /** The last entry, or 0 when there is none. Written by the log's thread. */
    private volatile long lastIndex;

    /** How many writes were begun. Of the log's thread. */
    private long writes;

    private volatile long writeUnderWay;

    /**
     * @param sync whether an entry is on the disk when it counts as appended
     * @param logged told how many nanoseconds each write of entries took
     * @param onDamage told when an entry cannot be read any more: the node must not go on
     */
    VerifiedLogStorage(
            DataDirectory directory,
            boolean sync,
            StartFault fault,
            ConfigurationHistory configurations,
            LongConsumer logged,
            Consumer<RuntimeException> onDamage) {
        this.directory = directory;
        this.sync = sync;
        this.fault = fault;
        this.configurations = configurations;
        this.logged = logged;
        this.onDamage = onDamage;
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
            RocksLog openedLog = RocksLog.open(directory.log(), sync);
            try {
                adopt(openedLog, openedEnd, entry -> {
                    options.getConfigurationManager().add(entry);
                    configurations.appended(entry);
                });
            } catch (StoreStartException | IOException e) {
                openedLog.close();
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

    private void adopt(RocksLog openedLog, LogEnd openedEnd, Consumer<ConfigurationEntry> configuration)
            throws StoreStartException, IOException {
        VerifiedLog.Extent extent = VerifiedLog.verify(openedLog, openedEnd.recorded(), configuration);
        firstIndex = extent.firstIndex();
        lastIndex = extent.last().index();
        if (extent.end() > 0) {
            openedEnd.reached(
                    extent.last().index() == extent.end() ? extent.last() : new LogEnd.Place(extent.end(), 0));
        }
        log = openedLog;
        end = openedEnd;
        LOG.info("the log is whole: first={} last={} directory={}", firstIndex, extent.last(), directory.log());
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
            // The file has the record before this one or this one, which is on the disk of the log too; see LogEnd.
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
     * Reads an entry, also one that was dropped a moment ago; null when there is none.
     *
     * @throws LogEntryCorruptedException it is damaged. JRaft would take null for an entry of term 0, and vote for a node that
     *     has less than this one.
     */
    @Override
    public @Nullable LogEntry getEntry(long index) {
        open.readLock().lock();
        try {
            if (log == null || index < 1) {
                return null;
            }
            byte[] bytes = log.entry(index);
            if (bytes == null) {
                return null;
            }
            StoredEntry stored = StoredEntry.decode(index, bytes, 0);
            if (!stored.problem().isEmpty()) {
                throw damaged(index, stored.problem(), null);
            }
            return stored.entry();
        } catch (RocksDBException e) {
            throw damaged(index, "cannot be read: " + e.getMessage(), e);
        } finally {
            open.readLock().unlock();
        }
    }

    private LogEntryCorruptedException damaged(long index, String problem, @Nullable RocksDBException cause) {
        LogEntryCorruptedException damage = new LogEntryCorruptedException(
                "the entry with index=" + index + " " + problem + " directory=" + directory.log(), cause);
        onDamage.accept(damage);
        return damage;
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
        boolean appended = change("append entries", (openLog, openEnd) -> append(entries, openLog, openEnd));
        return appended ? entries.size() : 0;
    }

    private void append(List<LogEntry> entries, RocksLog openLog, LogEnd openEnd) throws RocksDBException, IOException {
        long first = entries.get(0).getId().getIndex();
        long next = Math.max(lastIndex, firstIndex - 1) + 1;
        if (first > next) {
            throw new IllegalStateException("gap in the log: index=" + first + ", expected=" + next);
        }
        // A snapshot can overtake entries that wait to be written: what is before the first index is in the snapshot.
        int covered = (int) Math.min(entries.size(), Math.max(0, firstIndex - first));
        List<byte[]> encoded = new ArrayList<>(entries.size() - covered);
        for (LogEntry entry : entries.subList(covered, entries.size())) {
            if (entry.getId().getIndex() != first + covered + encoded.size()) {
                throw new IllegalStateException(
                        "entries are not in order: index=" + entry.getId().getIndex() + ", first=" + first);
            }
            encoded.add(StoredEntry.encode(entry));
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                configurations.appended(VerifiedLog.configurationOf(entry));
            }
        }
        if (encoded.isEmpty()) {
            return;
        }
        long begunNanos = System.nanoTime();
        openLog.append(first + covered, encoded);
        logged.accept(System.nanoTime() - begunNanos);
        LogEntry last = entries.get(entries.size() - 1);
        lastIndex = last.getId().getIndex();
        openEnd.reached(new LogEnd.Place(lastIndex, last.getId().getTerm()));
    }

    /**
     * Has the log begin later. What was before stays for a while: JRaft looks whether an index is in the log and then reads
     * the entry for a follower, and halts the node when it finds none.
     */
    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return change("drop a prefix", (openLog, openEnd) -> {
            if (firstIndexKept <= firstIndex) {
                return;
            }
            openLog.beginAt(firstIndexKept);
            firstIndex = firstIndexKept;
            if (lastIndex < firstIndexKept) {
                lastIndex = 0;
                openEnd.reached(new LogEnd.Place(firstIndexKept - 1, 0));
            }
            Future<?> unused =
                    removals.schedule(() -> removeBefore(firstIndexKept), REMOVED_AFTER_SECONDS, TimeUnit.SECONDS);
        });
    }

    /** Removes what the log no longer begins with, up to this index; what is left of it goes the next time. */
    void removeBefore(long index) {
        open.readLock().lock();
        try {
            if (log != null) {
                log.removeBefore(Math.min(index, firstIndex));
            }
        } catch (RocksDBException e) {
            LOG.warn("cannot remove a dropped prefix directory={}", directory.log(), e);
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
            openLog.delete(lastIndexKept + 1, lastIndex + 1, firstIndex);
            configurations.suffixDropped(lastIndexKept);
            lastIndex = lastIndexKept < firstIndex ? 0 : lastIndexKept;
        });
    }

    @Override
    public boolean reset(long nextLogIndex) {
        return change("empty the log", (openLog, openEnd) -> {
            openEnd.lowerTo(new LogEnd.Place(nextLogIndex - 1, 0));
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

    /** The number of the write that has not returned yet, from 1 on; 0 when there is none. Waits for nothing. */
    long writeUnderWay() {
        return writeUnderWay;
    }

    private boolean change(String what, Change change) {
        open.readLock().lock();
        try {
            writeUnderWay = ++writes;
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
            writeUnderWay = 0;
            open.readLock().unlock();
        }
    }

    /** A change of the log while it is open. */
    private interface Change {

        void apply(RocksLog log, LogEnd end) throws RocksDBException, IOException;
    }
}
