package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.history.ExportPart;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads a range of the history in {@link Parts}: first its events, then its samples. */
final class HistoryExport {

    private HistoryExport() {}

    /**
     * The place at which an export continues.
     *
     * @param generation the {@link HistoryStore#generation} of the store that is being read
     * @param part the number of the part, from 0
     * @param section {@link Parts#EVENT} or {@link Parts#SAMPLE}
     * @param key the first key to read
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Cursor(long generation, long part, Span range, int section, byte[] key) {

        /** Parses a cursor, or throws {@link IllegalArgumentException}. */
        static Cursor parse(String text) {
            ByteReader in = new ByteReader(Base64.getUrlDecoder().decode(text));
            return new Cursor(in.u64(), in.varint(), Span.read(in), in.u8(), in.sized());
        }

        String text() {
            ByteWriter out = new ByteWriter().u64(generation).varint(part);
            range.write(out);
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(out.u8(section).sized(key).take());
        }
    }

    /**
     * Returns the newest piece of a range that this view has, from a sample of all positions on. A node that fills a
     * long gap piece by piece keeps its progress, and can stop at its size limit.
     */
    static Span newestPiece(HistoryView view, Span wanted) {
        List<Span> spans = view.coverage.within(wanted).spans().stream()
                .filter(span -> span.from().index() < span.to().index())
                .toList();
        if (spans.isEmpty()) {
            return Span.NONE;
        }
        Span newest = spans.get(spans.size() - 1);
        Mark from = view.samples.stream()
                .filter(sample -> sample.level() == SampleLevel.FULL
                        && sample.index() < newest.to().index())
                .map(StoredSample::at)
                .reduce(newest.from(), Mark::later);
        return new Span(from, newest.to());
    }

    static ExportPart first(HistoryStore store, HistoryView view, Span range) throws RocksDBException {
        ByteWriter out =
                new ByteWriter().varint(0).u8(Parts.START).text(store.lineage().clusterId());
        view.coverage.within(range).write(out);
        return part(
                view,
                new Cursor(
                        store.generation(),
                        0,
                        range,
                        Parts.EVENT,
                        HistoryKeys.event(range.from().index() + 1)),
                out);
    }

    static ExportPart next(HistoryView view, Cursor cursor) throws RocksDBException {
        return part(view, cursor, new ByteWriter().varint(cursor.part()));
    }

    private static ExportPart part(HistoryView view, Cursor cursor, ByteWriter out) throws RocksDBException {
        Span range = cursor.range();
        byte[] firstSample = cursor.key();
        if (cursor.section() == Parts.EVENT) {
            byte[] next = copy(
                    view.eventRecords,
                    cursor.key(),
                    Parts.EVENT,
                    out,
                    key -> HistoryKeys.isOfEvent(key) && range.hasEntry(HistoryKeys.eventIndex(key)));
            if (next != null) {
                return unfinished(out, new Cursor(cursor.generation(), cursor.part() + 1, range, Parts.EVENT, next));
            }
            firstSample = HistoryKeys.sample(range.from().index(), SampleLevel.BASE);
        }
        byte[] next = copy(
                view.sampleRecords,
                firstSample,
                Parts.SAMPLE,
                out,
                key -> range.hasState(HistoryKeys.sampleIndex(key)));
        if (next != null) {
            return unfinished(out, new Cursor(cursor.generation(), cursor.part() + 1, range, Parts.SAMPLE, next));
        }
        view.coverage.within(range).write(out.u8(Parts.FINISH));
        return new ExportPart(Parts.pack(out.take()), "");
    }

    private static ExportPart unfinished(ByteWriter out, Cursor next) {
        return new ExportPart(Parts.pack(out.take()), next.text());
    }

    /** Copies records until the part is full. Returns the next key, or null after the last record in the range. */
    private static byte @Nullable [] copy(
            RocksIterator records, byte[] first, int type, ByteWriter out, Predicate<byte[]> inRange)
            throws RocksDBException {
        for (records.seek(first); records.isValid(); records.next()) {
            byte[] key = records.key();
            if (!inRange.test(key)) {
                return null;
            }
            if (out.size() >= Parts.RECORD_BYTES) {
                return key;
            }
            out.u8(type).sized(key).sized(records.value());
        }
        records.status();
        return null;
    }
}
