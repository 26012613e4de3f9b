package io.tidemark.history.store;

import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Puts or deletes the records of events, together with the keys that list the events by group and by operation. Pass
 * the records in key order. Writes in several batches, so the caller must keep the events outside the {@link RecordedSpans}
 * until it has called {@link #flush}. Not thread-safe.
 */
final class EventBatch implements AutoCloseable {

    private static final int BATCH_BYTES = 1 << 20;
    private static final byte[] NO_VALUE = {};

    private final HistoryDatabase database;
    private final boolean deletes;
    private final WriteBatch batch = new WriteBatch();

    private @Nullable StoredEvent event;
    private String listedGroup = "";

    EventBatch(HistoryDatabase database, boolean deletes) {
        this.database = database;
        this.deletes = deletes;
    }

    /** Adds an event's header or one of its rows. */
    void add(byte[] key, byte[] value) throws RocksDBException {
        long index = HistoryKeys.eventIndex(key);
        change(key, value);
        if (key.length == HistoryKeys.PREFIX_BYTES) {
            list(StoredEvent.decode(index, value));
        } else if (event != null && event.at().index() == index) {
            String group = HistoryKeys.groupOfName(HistoryKeys.name(key));
            if (!group.equals(listedGroup)) {
                listedGroup = group;
                change(HistoryKeys.groupEvent(group, event.at()), NO_VALUE);
            }
        }
        if (batch.getDataSize() >= BATCH_BYTES) {
            flush();
        }
    }

    private void list(StoredEvent next) throws RocksDBException {
        event = next;
        listedGroup = next.group();
        if (!next.group().isEmpty() || next.positions() == 0) {
            change(HistoryKeys.groupEvent(next.group(), next.at()), NO_VALUE);
        }
        if (next.author().operation() != 0) {
            change(
                    HistoryKeys.operationEvent(
                            next.author().operation(), next.at().index()),
                    NO_VALUE);
        }
    }

    private void change(byte[] key, byte[] value) throws RocksDBException {
        if (deletes) {
            batch.delete(key);
        } else {
            batch.put(key, value);
        }
    }

    void flush() throws RocksDBException {
        if (batch.count() > 0) {
            database.write(batch);
            batch.clear();
        }
    }

    @Override
    public void close() {
        batch.close();
    }
}
