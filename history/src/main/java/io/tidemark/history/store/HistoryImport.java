package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Writes the records of one export into a store. The coverage grows only with the last record, so reads ignore the
 * events of an import that fails. Runs on the writer's thread.
 */
final class HistoryImport implements AutoCloseable {
    /*
     * Parts has the layout of an export.
     *
     * A restored cluster reuses the log indexes that follow its backup, so its history must not be mixed with the old cluster's. The store
     * records its cluster's id, and the node deletes another cluster's store. After tidemark recover, the node keeps its store, because
     * the new cluster continues that node's log, unless a crash left the store ahead of that log.
     *
     * At start, a node imports the file history.import in its data directory, and then deletes the file. The file must be an export of the
     * node's own cluster, or of the cluster that it was restored from. In the second case, only the history up to the restored revision is
     * imported. A file that cannot be imported stays, and raises a warning.
     */

    private final HistoryStore store;
    private final EventBatch events;

    /** The exported coverage; null before the first record. */
    private @Nullable RecordedSpans promised;

    /** Records beyond this index belong to another cluster's log. */
    private long lastIndex;

    /** The latest time of an imported record. */
    private long lastMillis;

    private @Nullable SampleFile sample;
    private byte[] samplePrefix = {};
    private long nextPart;
    private boolean finished;

    HistoryImport(HistoryStore store) {
        this.store = store;
        this.events = new EventBatch(store.database(), false);
    }

    boolean isFinished() {
        return finished;
    }

    /**
     * Imports the records of one part.
     *
     * @throws IllegalArgumentException if the records are invalid, or are those of an unrelated cluster
     */
    void add(byte[] records) throws RocksDBException, IOException {
        ByteReader in = new ByteReader(records);
        long part = in.varint();
        if (part != nextPart) {
            throw new IllegalArgumentException("it has part " + part + " where part " + nextPart + " belongs");
        }
        nextPart++;
        if (promised == null) {
            promised = start(in);
        }
        while (in.hasMore() && !finished) {
            int type = in.u8();
            switch (type) {
                case Parts.EVENT -> addEvent(in.sized(), in.sized());
                case Parts.SAMPLE -> addSample(in.sized(), in.sized());
                case Parts.FINISH -> finish(promised, RecordedSpans.read(in));
                default -> throw new IllegalArgumentException("it has a record of the unexpected type " + type);
            }
        }
        events.flush();
    }

    private RecordedSpans start(ByteReader in) {
        if (in.u8() != Parts.START) {
            throw new IllegalArgumentException("it does not begin with a start record");
        }
        String clusterId = in.text();
        lastIndex = store.lineage().sharedIndex(clusterId);
        if (lastIndex < 0) {
            throw new IllegalArgumentException("it is the history of cluster " + clusterId
                    + ", and this node was not restored from a backup of that cluster");
        }
        return RecordedSpans.read(in);
    }

    private void addEvent(byte[] key, byte[] value) throws RocksDBException {
        if (!HistoryKeys.isOfEvent(key)) {
            throw new IllegalArgumentException("it has an event with an invalid key");
        }
        long index = HistoryKeys.eventIndex(key);
        if (index > store.coverage().floor().index() && index <= lastIndex) {
            events.add(key, value);
            if (key.length == HistoryKeys.PREFIX_BYTES) {
                lastMillis = Math.max(
                        lastMillis, StoredEvent.decode(index, value).at().timeMillis());
            }
        }
    }

    private void addSample(byte[] key, byte[] value) throws RocksDBException, IOException {
        if (samplePrefix.length == 0 || !HistoryKeys.startsWith(key, samplePrefix)) {
            // A sample without its last key expired during the export, and is dropped.
            closeSample();
            long index = HistoryKeys.sampleIndex(key);
            SampleLevel level = HistoryKeys.sampleLevel(key);
            samplePrefix = HistoryKeys.sample(index, level);
            sample = index <= lastIndex && store.wantsSample(index, level)
                    ? store.database().newSample()
                    : null;
        }
        if (sample != null && HistoryKeys.isSampleEnd(key)) {
            lastMillis = Math.max(lastMillis, HistoryKeys.lastNumber(key));
            store.addSample(sample, key);
            closeSample();
        } else if (sample != null) {
            sample.put(key, value);
        }
    }

    private void finish(RecordedSpans atStart, RecordedSpans atEnd) throws RocksDBException {
        events.flush();
        // The time at the last index is unknown. A time that is too early only understates the coverage.
        Span shared = new Span(Mark.ORIGIN, new Mark(lastIndex, lastMillis));
        RecordedSpans coverage = store.coverage();
        for (Span promisedSpan : atStart.within(shared).spans()) {
            for (Span span : atEnd.within(promisedSpan).spans()) {
                coverage = coverage.with(span);
            }
        }
        if (!coverage.equals(store.coverage())) {
            store.cover(coverage);
        }
        finished = true;
    }

    private void closeSample() throws IOException {
        SampleFile open = sample;
        sample = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void close() throws IOException {
        events.close();
        closeSample();
    }
}
