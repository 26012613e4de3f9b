package io.tidemark.history.store;

import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** An unchanging view of a {@link HistoryStore}, for one read. Not thread-safe. */
final class HistoryView implements AutoCloseable {

    /** The state of the table up to which the view is current. */
    final Mark now;

    final RecordedSpans coverage;

    /** Oldest first. Excludes the base samples of gaps that have been filled, because other nodes lack them. */
    final List<StoredSample> samples;

    /** Iterates over the lists of events, while {@link #eventRecords} reads the events. */
    final RocksIterator eventLists;

    final RocksIterator eventRecords;
    final RocksIterator sampleRecords;

    HistoryView(HistoryDatabase database, Mark now, RecordedSpans coverage, List<StoredSample> stored) {
        this.now = now;
        this.coverage = coverage;
        this.samples = stored.stream()
                .filter(sample ->
                        sample.index() >= coverage.floor().index() && !Retention.isObsoleteBase(sample, coverage))
                .toList();
        this.eventLists = database.events();
        this.eventRecords = database.events();
        this.sampleRecords = database.samples();
    }

    /** Receives a row's name and value, and returns whether to continue. */
    @FunctionalInterface
    interface RowVisitor {
        boolean row(String name, byte[] value);
    }

    /** Returns an event, or null if there is none or it may be only partly written. */
    @Nullable
    StoredEvent event(long index) throws RocksDBException {
        byte[] key = HistoryKeys.event(index);
        eventRecords.seek(key);
        if (index > now.index() || !isAt(eventRecords, key) || eventRecords.key().length > key.length) {
            return null;
        }
        StoredEvent event = StoredEvent.decode(index, eventRecords.value());
        // A truncated event is a gap itself.
        return event.truncated() || coverage.has(span -> span.hasEntry(index)) ? event : null;
    }

    /** Returns the highest index up to {@code index} that has records of an event, or 0. Moves {@link #eventLists}. */
    long eventAtOrBefore(long index) throws RocksDBException {
        if (index < 1) {
            return 0;
        }
        eventLists.seekForPrev(HistoryKeys.event(index));
        eventLists.status();
        return eventLists.isValid() && HistoryKeys.isOfEvent(eventLists.key())
                ? HistoryKeys.eventIndex(eventLists.key())
                : 0;
    }

    /** Returns the index of an operation's first event, or 0. */
    long firstEventOf(long operation) throws RocksDBException {
        byte[] prefix = HistoryKeys.operationEvents(operation);
        eventRecords.seek(prefix);
        return isAt(eventRecords, prefix) ? HistoryKeys.lastNumber(eventRecords.key()) : 0;
    }

    /** Returns an index after which all entries are later than a time. Entries' times never decrease. */
    long indexLimit(long timeMillis) {
        return samples.stream()
                .filter(sample -> sample.timeMillis() > timeMillis)
                .mapToLong(StoredSample::index)
                .findFirst()
                .orElse(now.index());
    }

    /** Returns the name of an event's first row from the name {@code first} on, or null. */
    @Nullable
    String firstEventRow(long index, String first) throws RocksDBException {
        byte[] event = HistoryKeys.event(index);
        // The header's key precedes every row.
        eventRecords.seek(HistoryKeys.row(event, first.isEmpty() ? "\0" : first));
        return isAt(eventRecords, event) ? HistoryKeys.name(eventRecords.key()) : null;
    }

    /** Visits an event's rows whose names begin with {@code names}, from the name {@code first} on. */
    void eventRows(long index, String names, String first, RowVisitor visitor) throws RocksDBException {
        rows(eventRecords, HistoryKeys.event(index), names, first, visitor);
    }

    /** Visits a sample's rows like {@link #eventRows}. */
    void sampleRows(StoredSample sample, String names, String first, RowVisitor visitor) throws RocksDBException {
        rows(sampleRecords, sample.prefix(), names, first, visitor);
    }

    private static void rows(RocksIterator records, byte[] owner, String names, String first, RowVisitor visitor)
            throws RocksDBException {
        byte[] prefix = HistoryKeys.row(owner, names);
        records.seek(first.compareTo(names) > 0 ? HistoryKeys.row(owner, first) : prefix);
        for (; records.isValid(); records.next()) {
            byte[] key = records.key();
            if (!HistoryKeys.startsWith(key, prefix)
                    || (key.length > owner.length && !visitor.row(HistoryKeys.name(key), records.value()))) {
                return;
            }
        }
        records.status();
    }

    /** Whether the iterator is at a key with this prefix. Throws if it stopped because of an error. */
    static boolean isAt(RocksIterator records, byte[] prefix) throws RocksDBException {
        if (records.isValid()) {
            return HistoryKeys.startsWith(records.key(), prefix);
        }
        records.status();
        return false;
    }

    /**
     * Whether the view has every entry of a range.
     *
     * @param isFilling whether older history may still arrive from another node
     */
    boolean covers(HistoryRange range, boolean isFilling) {
        boolean fromStart = range.sinceMillis() == 0 && !isFilling;
        return now.index() == 0
                || coverage.has(span -> (span.from().index() == 0
                                || span.from().timeMillis() < range.sinceMillis()
                                || (fromStart && span.equals(coverage.spans().get(0))))
                        && reaches(span, range.untilMillis()));
    }

    /** Whether a span has all later entries up to this time. */
    boolean reaches(Span span, long timeMillis) {
        return span.to().index() >= now.index() || span.to().timeMillis() > timeMillis;
    }

    <T> HistoryPage<T> page(boolean complete, List<T> items, String next) {
        return new HistoryPage<>(now.index(), coverage.knownSinceMillis(), complete, items, next);
    }

    @Override
    public void close() {
        eventLists.close();
        eventRecords.close();
        sampleRecords.close();
    }
}
