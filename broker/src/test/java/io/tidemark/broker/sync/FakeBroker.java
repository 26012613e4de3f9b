package io.tidemark.broker.sync;

import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Consumers;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.OwnService;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.port.SavedFile;
import io.tidemark.broker.sync.port.StoreFiles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A broker in memory, whose queues all have the same length. Its log positions count messages. */
public final class FakeBroker implements Broker, BrokerOffsets, MessageLog, StoreFiles, SavedFile {
    private static final int STORE_FIELD = 4;

    public final Map<String, Map<Integer, Long>> table = new ConcurrentHashMap<>();
    private final Set<String> copied = new HashSet<>();
    public final FakeConsumers consumers = new FakeConsumers();
    final FakeDelayLevels delayLevels = new FakeDelayLevels();
    final MemoryJournal standbyFile = new MemoryJournal();
    final List<OwnService> services = new ArrayList<>();

    public volatile Mode mode = Mode.FULL;
    volatile Role role = Role.master(0);
    public volatile String address = "master:10911";
    public volatile long end = 1_000;
    volatile long safe = Long.MAX_VALUE;
    volatile long lostEntries;
    /** The log position after which this broker's log has other messages than the first broker's. */
    volatile long divergesAfter = Long.MAX_VALUE;

    public volatile boolean isCommittedByMajority;
    public volatile long leaderlessMillis;
    volatile boolean hasReplica;
    volatile boolean hasSuccessor;
    volatile int flushIntervalMillis;
    /** The highest position that the plug-in has asked to be flushed. */
    public volatile long forcedEnd;

    volatile long replicatedEnd;
    volatile String cluster = "east";
    volatile boolean hasLocalPopRecords;
    volatile boolean hasFailedWrites;
    volatile String record = "";
    volatile boolean locked;
    volatile long fileDigest = MISSING;
    volatile boolean saves;
    volatile boolean usesRocksDb;
    /** If set, is thrown by {@link #role}. */
    volatile @Nullable Error roleFailure;
    /** If set, is thrown by {@link #isDispatched}. */
    volatile @Nullable Error logFailure;
    /** If set, is thrown by {@link #contains}. */
    volatile @Nullable Error queueFailure;

    /** If set, is thrown by {@link #replace} while a reset is assigned. */
    volatile @Nullable Error resetFailure;

    volatile boolean persisted;

    /** Returns a broker with a copy of this table, as after loading a file that was saved now. */
    FakeBroker saved() {
        FakeBroker copy = new FakeBroker();
        table.forEach((row, offsets) -> copy.table.put(row, new ConcurrentHashMap<>(offsets)));
        copy.record = record;
        return copy;
    }

    /** Returns a broker with a store of its own, and a trusted copy of this table. */
    FakeBroker replica() {
        FakeBroker copy = saved();
        long id = offset(TableMark.ROW, STORE_FIELD) + 1;
        copy.record = record.replaceFirst("id=\\d+", "id=" + id);
        copy.commit(TableMark.ROW, STORE_FIELD, id);
        return copy;
    }

    /** Copies another broker's rows, as a slave does. */
    public void copy(Map<String, Map<Integer, Long>> rows) {
        synchronized (copied) {
            table.putAll(rows);
            copied.addAll(rows.keySet());
        }
    }

    @Override
    public Set<String> takeCopied() {
        synchronized (copied) {
            Set<String> names = new HashSet<>(copied);
            copied.clear();
            return names;
        }
    }

    @Override
    public boolean replace(String row, @Nullable Map<Integer, Long> expected, Map<Integer, Long> next) {
        failWith(consumers.assigned.isEmpty() ? null : resetFailure);
        return next.equals(
                table.compute(row, (name, now) -> Objects.equals(now, expected) ? new ConcurrentHashMap<>(next) : now));
    }

    @Override
    public long changeTime() {
        return 0;
    }

    @Override
    public long savedDeliveries() {
        return 0;
    }

    synchronized void append() {
        end++;
    }

    public long offset(String row, int queueId) {
        return table.getOrDefault(row, Map.of()).getOrDefault(queueId, -1L);
    }

    @Override
    public Role role() {
        failWith(roleFailure);
        return role;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public BrokerOffsets offsets() {
        return this;
    }

    @Override
    public MessageLog log() {
        return this;
    }

    @Override
    public long takeLogEnd() {
        return end;
    }

    private static void failWith(@Nullable Error failure) {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public StoreFiles files() {
        return this;
    }

    @Override
    public boolean followsOtherThan(String other) {
        return false;
    }

    @Override
    public boolean hasFailedWrites() {
        return hasFailedWrites;
    }

    @Override
    public boolean hasLocalPopRecords() {
        return hasLocalPopRecords;
    }

    @Override
    public boolean hasOffsetFile() {
        return !usesRocksDb;
    }

    @Override
    public DelayLevels delayLevels() {
        return delayLevels;
    }

    @Override
    public List<OwnService> ownServices() {
        return services;
    }

    @Override
    public SavedFile offsetFile() {
        return this;
    }

    @Override
    public SavedFile delayFile() {
        return delayLevels;
    }

    @Override
    public long start(String topic, int queueId) {
        return 0;
    }

    @Override
    public long loadedDigest() {
        return fileDigest;
    }

    @Override
    public long backupDigest() {
        return MISSING;
    }

    @Override
    public long pollSaved() {
        return saves ? 1 : usesRocksDb && record.isEmpty() ? fileDigest : MISSING;
    }

    @Override
    public MemoryJournal standbyFile() {
        return standbyFile;
    }

    @Override
    public String record() {
        return record;
    }

    @Override
    public boolean recordFollowsBackup() {
        return true;
    }

    @Override
    public boolean hasUnrecordedStart() {
        return false;
    }

    @Override
    public boolean isLocked() {
        return locked;
    }

    @Override
    public boolean recordFollowsLastStart() {
        return true;
    }

    @Override
    public void writeRecord(String text) {
        record = text;
    }

    @Override
    public Map<String, Map<Integer, Long>> rows() {
        return table;
    }

    @Override
    public void commit(String row, int queueId, long offset) {
        table.computeIfAbsent(row, name -> new ConcurrentHashMap<>()).put(queueId, offset);
    }

    @Override
    public void remove(String row) {
        table.remove(row);
    }

    @Override
    public Consumers consumers() {
        return consumers;
    }

    /** Whether RocketMQ would move the position's next POP. */
    public boolean isResetPending(String row, int queueId) {
        return consumers.isAssigned(row, queueId);
    }

    @Override
    public void flush() {
        persist();
    }

    @Override
    public void persist() {
        persisted = true;
    }

    @Override
    public long end() {
        return end;
    }

    @Override
    public boolean isFlushed(long position) {
        forcedEnd = Math.max(forcedEnd, position);
        return position <= safe;
    }

    @Override
    public int flushIntervalMillis() {
        return flushIntervalMillis;
    }

    @Override
    public boolean hasSuccessor() {
        return hasSuccessor;
    }

    @Override
    public boolean isDispatched(long position) {
        failWith(logFailure);
        return true;
    }

    @Override
    public long writtenEnd() {
        return end;
    }

    @Override
    public long leaderlessMillis() {
        return leaderlessMillis;
    }

    @Override
    public boolean isCommittedByMajority() {
        return isCommittedByMajority;
    }

    @Override
    public boolean hasReplica() {
        return hasReplica;
    }

    @Override
    public long replicatedEnd() {
        return replicatedEnd;
    }

    @Override
    public long digest(long position) {
        return position > end ? NONE : position > divergesAfter ? 2 : 1;
    }

    @Override
    public boolean contains(String topic, int queueId, long offset, long logEnd) {
        failWith(queueFailure);
        return clamp(topic, queueId, offset, logEnd) == offset;
    }

    @Override
    public boolean restartsQueue(String topic, int queueId, long offset) {
        return false;
    }

    @Override
    public long clamp(String topic, int queueId, long offset, long logEnd) {
        return Math.min(offset, Math.min(logEnd, end));
    }

    @Override
    public long resumeAt(String topic, int queueId, long offset, long logEnd) {
        return clamp(topic, queueId, offset - lostEntries, logEnd);
    }
}
