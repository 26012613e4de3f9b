package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.raft.EntryChanges;
import io.tidemark.table.FrozenOffsets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * An open history database and the description of its contents. Only the {@link HistoryWriter}'s thread changes it. Any
 * thread may read it through a {@link HistoryView}.
 *
 * <p>Data is written before the contents include it, and deleted after they exclude it. A view takes its iterators and
 * the contents under one lock, so its iterators have all that its contents promise.
 */
final class HistoryStore implements AutoCloseable {

    /** The version of the stored and exported format. */
    static final int VERSION = 1;

    private final HistoryDatabase database;
    private Supplier<Runnable> pace = () -> () -> {};
    private final HistoryLineage lineage;

    /** Identifies this store while it is open, so that an export cannot continue on another one. */
    private final long generation = ThreadLocalRandom.current().nextLong();

    /** Views hold the read lock, so that the database is not closed under them. */
    private final ReadWriteLock users = new ReentrantReadWriteLock();

    /** Guarded by {@link #users}. */
    private boolean closed;

    /** Written under this object's lock. */
    private volatile Contents contents;

    /**
     * What a store holds.
     *
     * @param samples oldest first
     * @param recordingSince the state since which every entry has been recorded, or null if the node is not recording.
     *     The coverage follows only at intervals
     */
    record Contents(
            RecordedSpans coverage,
            List<StoredSample> samples,
            @Nullable Mark recordingSince) {

        /** Returns the coverage once all entries up to {@code now} have been recorded. */
        RecordedSpans coverageAt(Mark now) {
            return recordingSince == null ? coverage : coverage.with(new Span(recordingSince, now));
        }
    }

    private HistoryStore(HistoryDatabase database, HistoryLineage lineage, RecordedSpans coverage) {
        this.database = database;
        this.lineage = lineage;
        this.contents = new Contents(coverage, database.listSamples(), null);
    }

    /**
     * Opens or creates a store.
     *
     * @param recovered whether the cluster was just recovered from this node's own log, so that its history stays valid
     * @return null if the directory holds another cluster's history, or another version of the format
     */
    static @Nullable HistoryStore open(Path directory, HistoryLineage lineage, boolean recovered)
            throws RocksDBException, IOException {
        HistoryDatabase database = new HistoryDatabase(directory);
        HistoryStore opened = null;
        try {
            HistoryStore store = load(database, lineage, recovered);
            if (store != null) {
                store.cover(store.coverage());
            }
            opened = store;
            return opened;
        } finally {
            if (opened == null) {
                database.close();
            }
        }
    }

    private static @Nullable HistoryStore load(HistoryDatabase database, HistoryLineage lineage, boolean recovered)
            throws RocksDBException {
        byte[] metadata = database.get(HistoryKeys.metadata());
        if (metadata == null) {
            return database.listSamples().isEmpty() ? new HistoryStore(database, lineage, RecordedSpans.EMPTY) : null;
        }
        ByteReader in = new ByteReader(metadata);
        if (in.varint() != VERSION) {
            return null;
        }
        HistoryLineage stored = HistoryLineage.read(in);
        if (stored.clusterId().equals(lineage.clusterId())) {
            return new HistoryStore(database, stored, RecordedSpans.read(in));
        }
        HistoryStore inherited = new HistoryStore(database, lineage, RecordedSpans.read(in));
        // A crash can leave the history ahead of the log, and the recovered cluster uses those indexes again.
        return recovered && inherited.lastIndex() <= lineage.sharedIndex(stored.clusterId()) ? inherited : null;
    }

    /** Returns the highest index that the store has anything of, or 0. */
    private long lastIndex() throws RocksDBException {
        long last = Stream.concat(
                        coverage().spans().stream().map(Span::to),
                        samples().stream().map(StoredSample::at))
                .reduce(Mark.ORIGIN, Mark::later)
                .index();
        try (RocksIterator records = database.events()) {
            records.seekForPrev(HistoryKeys.event(Long.MAX_VALUE));
            records.status();
            return records.isValid() ? Math.max(last, HistoryKeys.eventIndex(records.key())) : last;
        }
    }

    HistoryDatabase database() {
        return database;
    }

    HistoryLineage lineage() {
        return lineage;
    }

    long generation() {
        return generation;
    }

    RecordedSpans coverage() {
        return contents.coverage();
    }

    List<StoredSample> samples() {
        return contents.samples();
    }

    @Nullable
    Mark recordingSince() {
        return contents.recordingSince();
    }

    long bytes() throws RocksDBException {
        return database.eventBytes()
                + samples().stream().mapToLong(StoredSample::bytes).sum();
    }

    /** Begins to record after this state. Samples the whole table unless the state is covered, as after a restart. */
    void startRecording(FrozenOffsets table, Mark at) throws RocksDBException, IOException {
        if (!coverage().has(span -> span.hasState(at.index()))) {
            addSample(table, at, SampleLevel.BASE);
            cover(coverage().with(new Span(at, at)));
        }
        publish(new Contents(coverage(), samples(), at));
    }

    /** Durably notes that all entries up to this state have been recorded. */
    void recorded(Mark upTo) throws RocksDBException {
        RecordedSpans extended = contents.coverageAt(upTo);
        if (!extended.equals(coverage())) {
            cover(extended);
        }
    }

    void stopRecording() {
        publish(new Contents(coverage(), samples(), null));
    }

    void cover(RecordedSpans coverage) throws RocksDBException {
        ByteWriter metadata = new ByteWriter().varint(VERSION);
        lineage.write(metadata);
        coverage.write(metadata);
        database.putMetadata(metadata.take());
        publish(new Contents(coverage, samples(), recordingSince()));
    }

    /** Writes an event. Writing it again, as the replay of the log does, changes nothing. */
    void addEvent(StoredEvent event, EntryChanges changes) throws RocksDBException {
        if (event.at().index() <= coverage().floor().index()) {
            return;
        }
        byte[] key = HistoryKeys.event(event.at().index());
        try (EventBatch batch = new EventBatch(database, false)) {
            batch.add(key, event.header());
            for (Map.Entry<String, byte[]> row : StoredEvent.encodeRows(changes).entrySet()) {
                batch.add(HistoryKeys.row(key, row.getKey()), row.getValue());
            }
            batch.flush();
        }
    }

    /** Sets what supplies the pace of each later sample of a table. Without it, samples are written at full speed. */
    void paceSamples(Supplier<Runnable> supplier) {
        pace = supplier;
    }

    boolean wantsSample(long index, SampleLevel level) {
        return index >= coverage().floor().index()
                && samples().stream().noneMatch(sample -> sample.index() == index && sample.level() == level);
    }

    void addSample(FrozenOffsets table, Mark at, SampleLevel level) throws RocksDBException, IOException {
        if (wantsSample(at.index(), level)) {
            try (SampleFile file = database.newSample()) {
                file.putRows(table, at, level, pace.get());
                addSample(file, HistoryKeys.sampleEnd(at, level));
            }
        }
    }

    /** Finishes a sample's file and adds it, unless the store has that sample. */
    void addSample(SampleFile file, byte[] endKey) throws RocksDBException, IOException {
        if (wantsSample(HistoryKeys.sampleIndex(endKey), HistoryKeys.sampleLevel(endKey))) {
            List<StoredSample> samples = new ArrayList<>(samples());
            samples.add(file.finish(endKey));
            samples.sort(StoredSample.ORDER);
            database.add(file);
            publish(new Contents(coverage(), List.copyOf(samples), recordingSince()));
        }
    }

    void deleteSamples(Predicate<StoredSample> unwanted) throws RocksDBException {
        List<StoredSample> gone = samples().stream().filter(unwanted).toList();
        if (!gone.isEmpty()) {
            publish(new Contents(
                    coverage(), samples().stream().filter(unwanted.negate()).toList(), recordingSince()));
            database.delete(gone);
        }
    }

    /** Deletes all history before a state. */
    void deleteBefore(Mark floor) throws RocksDBException {
        cover(coverage().from(floor));
        deleteSamples(sample -> sample.index() < floor.index());
        try (RocksIterator records = database.events();
                EventBatch batch = new EventBatch(database, true)) {
            for (records.seek(HistoryKeys.event(0)); records.isValid(); records.next()) {
                byte[] key = records.key();
                if (!HistoryKeys.isOfEvent(key) || HistoryKeys.eventIndex(key) > floor.index()) {
                    break;
                }
                batch.add(key, records.value());
            }
            records.status();
            batch.flush();
        }
    }

    private synchronized void publish(Contents changed) {
        contents = changed;
    }

    /** A read of the store. */
    @FunctionalInterface
    interface Read<T> {
        T from(HistoryView view) throws RocksDBException;
    }

    /**
     * Runs a read. Thread-safe.
     *
     * @param now a state of the table up to which the writer has processed the entries
     * @return empty if the store has been closed
     */
    <T> Optional<T> read(Mark now, Read<T> read) throws RocksDBException {
        users.readLock().lock();
        try {
            if (closed) {
                return Optional.empty();
            }
            try (HistoryView view = view(now)) {
                return Optional.of(read.from(view));
            }
        } finally {
            users.readLock().unlock();
        }
    }

    private synchronized HistoryView view(Mark now) {
        return new HistoryView(database, now, contents.coverageAt(now), samples());
    }

    /** Waits for the running reads, and closes the database. */
    @Override
    public void close() {
        users.writeLock().lock();
        try {
            closed = true;
            database.close();
        } finally {
            users.writeLock().unlock();
        }
    }
}
