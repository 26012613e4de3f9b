package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All rows of a table, with their position count and hash. Not thread-safe: {@link OffsetTable} does the locking and
 * tracks the log index.
 *
 * <p>Frozen views use copy-on-write. A freeze returns a copy of the segment array and starts a new generation. Segments
 * and rows of earlier generations are immutable: before the writer modifies such a segment or row, it makes a copy and
 * modifies the copy instead. A freeze therefore copies one small array regardless of table size, and the remaining cost
 * is spread over later commits. Once the latest view is released, the writer again modifies in place the rows that no
 * unreleased view has.
 */
final class RowDirectory {

    private static final int SEGMENT_BITS = 10;

    /** Estimated overhead per row, excluding key characters and positions: two objects, four arrays and a slot. */
    private static final int ROW_HEAP_BYTES = 144;

    /** Estimated size of a position: an offset, a moved time, and a queue id or spare capacity. */
    private static final int POSITION_HEAP_BYTES = Long.BYTES + 2 * Integer.BYTES;

    /** The latest time that a row can store, in seconds since the epoch. */
    private static final long SECONDS_MAX = 0xffff_ffffL;

    /** Current generation, incremented by each freeze. Invariant: no segment has a higher generation. */
    private int generation;

    /** An earlier view that was not released in time may have any row that is older than this generation. */
    private int pinnedGeneration;

    /** Whether the view of the latest freeze may still be read. */
    private AtomicBoolean latestInUse = new AtomicBoolean();

    private final Segment[] segments;
    private final EntryReport report = new EntryReport();
    private long positions;

    /** Estimated heap usage of all rows, excluding their positions. */
    private long rowHeapBytes;

    private long held;
    private long hash;
    private int formatLevel = FormatLevel.OLDEST;

    /** Number of positions set, removed or released since {@link #beginChange}. */
    private int changed;

    /** Time of the current change, in unsigned seconds since the epoch; 0 while loading a file. */
    private int changeSeconds;

    /**
     * The row of the last put, or null after a freeze or a removal. Caching this row saves lookups, because a command's
     * positions arrive grouped by row.
     */
    private @Nullable StoredRow lastRow;

    RowDirectory() {
        segments = new Segment[1 << SEGMENT_BITS];
        Arrays.fill(segments, Segment.EMPTY);
    }

    long positions() {
        return positions;
    }

    /** Returns the estimated heap usage, in bytes. */
    long heapBytes() {
        return rowHeapBytes + POSITION_HEAP_BYTES * positions;
    }

    /** Returns the number of held positions. */
    long held() {
        return held;
    }

    /** Resets the change counter and sets the time of the next change, in milliseconds since the epoch. */
    void beginChange(long timeMillis, ChangeObserver observer) {
        changed = 0;
        changeSeconds = (int) Math.min(timeMillis / 1_000, SECONDS_MAX);
        report.begin(observer);
    }

    void endChange() {
        report.end(this);
    }

    int changed() {
        return changed;
    }

    /** Returns the positions' contribution to the {@linkplain TableHash table hash}. */
    long hash() {
        return hash;
    }

    int formatLevel() {
        return formatLevel;
    }

    void raiseFormatLevel(int level) {
        FormatLevel.requireSupported(level);
        if (formatLevel < FormatLevel.HISTORY && level >= FormatLevel.HISTORY && positions > 0) {
            // Below this level, snapshots have no moved times, so each replica knows different ones.
            for (int at = 0; at < segments.length; at++) {
                writableSegment(at).clearMovedTimes();
            }
            lastRow = null;
        }
        formatLevel = Math.max(formatLevel, level);
    }

    /** Returns the offset at {@code key}, or {@link OffsetView#NONE}. */
    long offset(PositionKey key) {
        StoredRow row = find(key.row());
        return row == null ? OffsetView.NONE : row.offsetOf(key.queueId());
    }

    /** Returns whether the position at {@code key} is held. */
    boolean held(PositionKey key) {
        StoredRow row = held == 0 ? null : find(key.row());
        int at = row == null ? -1 : row.find(key.queueId());
        return row != null && at >= 0 && row.held(at);
    }

    /** Returns the numbers of the listed positions that do not exist. */
    BitSet missing(BrokerRows listed) {
        BitSet missing = new BitSet();
        for (int r = 0; r < listed.rows(); r++) {
            StoredRow row = find(listed.key(r));
            for (int at = listed.start(r); at < listed.end(r); at++) {
                if (row == null || row.find(listed.queueId(at)) < 0) {
                    missing.set(at);
                }
            }
        }
        return missing;
    }

    /** Returns the number of positions in the selected rows. */
    long positionsIn(RowSelection selection) {
        return select(selection).stream().mapToLong(StoredRow::size).sum();
    }

    /** Returns the estimated heap usage of the selected rows, in bytes. */
    long heapBytesOf(RowSelection selection) {
        return select(selection).stream()
                .mapToLong(row -> heapBytes(row.key()) + (long) POSITION_HEAP_BYTES * row.size())
                .sum();
    }

    /** Returns the estimated heap usage of a row without its positions, in bytes. */
    private static long heapBytes(String key) {
        return (long) ROW_HEAP_BYTES + key.length();
    }

    void put(String row, int queueId, long offset) {
        put(row, queueId, offset, false);
    }

    void putHeld(String row, int queueId, long offset) {
        put(row, queueId, offset, true);
    }

    private void put(String row, int queueId, long offset, boolean hold) {
        if (queueId < 0 || queueId > PositionKey.QUEUE_ID_MAX || offset < 0) {
            throw new IllegalArgumentException("row=" + row + " queueId=" + queueId + " offset=" + offset);
        }
        put(writable(row), queueId, offset, hold);
    }

    /** Sets a valid position in a row that {@link #writable(String, long)} has returned. */
    void put(StoredRow target, int queueId, long offset, boolean hold) {
        String row = target.key();
        long word = StoredRow.word(offset, hold);
        int at = target.find(queueId);
        if (at < 0 || target.word(at) != word) {
            report.changed(target);
        }
        if (at < 0) {
            if (target.size() == 0) {
                rowHeapBytes += heapBytes(row);
            }
            target.insert(~at, queueId, word, changeSeconds);
            keepMovedTime(target, ~at);
            report.written(row, queueId, OffsetView.NONE, offset);
            positions++;
            count(target, queueId, word, 1);
        } else {
            report.written(row, queueId, target.offset(at), offset);
            count(target, queueId, target.word(at), -1);
            target.set(at, word, changeSeconds);
            count(target, queueId, word, 1);
        }
        changed++;
    }

    /** Restores the moved time of a position that the current entry removed and then added with the same offset. */
    private void keepMovedTime(StoredRow row, int at) {
        StoredRow removed = report.removedRow(row.key());
        if (removed != null && removed.offsetOf(row.queueId(at)) == row.offset(at)) {
            row.setMoved(at, (int) removed.movedSeconds(removed.find(row.queueId(at))));
        }
    }

    /** Adds a complete row. Returns false, and changes nothing, if a row with its key exists. */
    boolean load(StoredRow row) {
        boolean added = writableSegment(segmentOf(row.hash())).addIfAbsent(row);
        if (added) {
            countRow(row, 1);
        }
        return added;
    }

    /** Sizes the segments for this many rows. */
    void reserve(int rows) {
        int rowsOfSegment = rows >> SEGMENT_BITS;
        for (int at = 0; rowsOfSegment > 0 && at < segments.length; at++) {
            writableSegment(at).reserve(rowsOfSegment);
        }
    }

    /** See {@link OffsetTable.Builder#moved}. A builder has no frozen view, so the row is changed in place. */
    static void loadMoved(String key, @Nullable StoredRow row, long[] seconds) {
        int size = row == null ? 0 : row.size();
        if (row == null || (seconds.length != 1 && seconds.length != size)) {
            throw new IllegalArgumentException(
                    "row=%s has %s positions, but %s times".formatted(key, size, seconds.length));
        }
        for (int i = 0; i < size; i++) {
            long time = seconds[seconds.length == 1 ? 0 : i];
            if (time < 0 || time > SECONDS_MAX) {
                throw new IllegalArgumentException(
                        "row=%s has the time %s, expected 0 to %s".formatted(key, time, SECONDS_MAX));
            }
            row.setMoved(i, (int) time);
        }
    }

    void release(String row, int queueId) {
        if (held(new PositionKey(row, queueId))) {
            StoredRow target = writable(row);
            int at = target.find(queueId);
            count(target, queueId, target.word(at), -1);
            target.release(at);
            report.changed(target);
            count(target, queueId, target.word(at), 1);
            changed++;
        }
    }

    /** Removes stored rows, and counts their positions as changed. */
    void delete(List<StoredRow> gone) {
        remove(gone);
        gone.forEach(row -> changed += row.size());
    }

    /** Removes the listed positions that exist. Passes the key of each row that loses a position to {@code shrunk}. */
    void deletePositions(Collection<PositionKey> keys, Consumer<String> shrunk) {
        Map<String, BitSet> indexesByRow = new TreeMap<>();
        for (PositionKey key : keys) {
            StoredRow row = find(key.row());
            int at = row == null ? -1 : row.find(key.queueId());
            if (at >= 0) {
                indexesByRow.computeIfAbsent(key.row(), name -> new BitSet()).set(at);
            }
        }
        List<StoredRow> emptied = new ArrayList<>();
        indexesByRow.forEach((key, indexes) -> {
            StoredRow row = writable(key);
            if (indexes.cardinality() == row.size()) {
                emptied.add(row);
            } else {
                indexes.stream().forEach(at -> {
                    report.written(key, row.queueId(at), row.offset(at), OffsetView.NONE);
                    count(row, row.queueId(at), row.word(at), -1);
                });
                positions -= indexes.cardinality();
                changed += indexes.cardinality();
                row.remove(indexes);
                report.changed(row);
            }
            shrunk.accept(key);
        });
        delete(emptied);
    }

    /** Returns a directory of the selected rows, which it shares with this directory. */
    RowDirectory share(RowSelection selection) {
        freeze();
        RowDirectory shared = new RowDirectory();
        for (StoredRow row : select(selection)) {
            shared.writableSegment(segmentOf(row.hash())).share(row);
            shared.countRow(row, 1);
        }
        return shared;
    }

    /** See {@link OffsetEditor#copy}. Passes the key of each copy to {@code copied}. */
    void copy(RowSelection source, String destination, Consumer<String> copied) {
        List<StoredRow> rows = new ArrayList<>();
        for (StoredRow row : select(source)) {
            if (!RowKey.isOfDerivedTopic(row.key())) {
                rows.add(row);
            }
        }
        // The order of a selection differs between replicas, and the observer's order must not.
        rows.sort(StoredRow.ORDER);
        List<StoredRow> replaced = new ArrayList<>();
        for (StoredRow row : rows) {
            StoredRow before = find(keyOfCopy(row, destination));
            if (before != null) {
                replaced.add(before);
            }
        }
        remove(replaced);
        for (StoredRow row : rows) {
            String key = keyOfCopy(row, destination);
            for (int i = 0; i < row.size(); i++) {
                put(key, row.queueId(i), row.offset(i));
            }
            copied.accept(key);
        }
    }

    private static String keyOfCopy(StoredRow row, String destination) {
        return RowKey.of(RowKey.broker(row.key()), RowKey.topic(row.key()), destination);
    }

    private void remove(List<StoredRow> gone) {
        Map<Integer, List<StoredRow>> bySegment =
                gone.stream().collect(Collectors.groupingBy(row -> segmentOf(row.hash())));
        bySegment.forEach((at, rows) -> writableSegment(at).remove(Set.copyOf(rows)));
        for (StoredRow row : gone) {
            countRow(row, -1);
            report.removed(row);
        }
        lastRow = null;
    }

    /** Adds a row to all totals ({@code sign} 1), or subtracts it ({@code sign} -1). */
    private void countRow(StoredRow row, int sign) {
        positions += (long) sign * row.size();
        rowHeapBytes += sign * heapBytes(row.key());
        for (int i = 0; i < row.size(); i++) {
            count(row, row.queueId(i), row.word(i), sign);
        }
    }

    /** Adds a position to the table hash and the held count ({@code sign} 1), or subtracts it ({@code sign} -1). */
    private void count(StoredRow row, int queueId, long word, int sign) {
        hash += sign * TableHash.wordHash(row.hash(), queueId, word);
        if (StoredRow.isHeld(word)) {
            held += sign;
        }
    }

    /** Scans the table. */
    boolean hasRowOf(String broker) {
        return Arrays.stream(segments).anyMatch(segment -> segment.hasRowOf(broker));
    }

    List<StoredRow> select(RowSelection selection) {
        if (selection.isOfOneRow()) {
            StoredRow row = find(selection.rowKey());
            return row == null ? List.of() : List.of(row);
        }
        List<StoredRow> selected = new ArrayList<>();
        for (Segment segment : segments) {
            selected.addAll(segment.select(selection));
        }
        return selected;
    }

    @Nullable
    StoredRow find(String key) {
        long rowHash = TableHash.rowHash(key);
        return segments[segmentOf(rowHash)].find(key, rowHash);
    }

    /**
     * The segments at one freeze.
     *
     * @param inUse the reader may clear this once it has finished with all rows
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Frozen(Segment[] segments, AtomicBoolean inUse) {}

    /** Starts a new generation and returns the current segments, which are immutable from now on. */
    Frozen freeze() {
        generation++;
        if (latestInUse.get()) {
            pinnedGeneration = generation;
        }
        latestInUse = new AtomicBoolean(true);
        lastRow = null;
        return new Frozen(segments.clone(), latestInUse);
    }

    private StoredRow writable(String key) {
        StoredRow last = lastRow;
        return last != null && last.key().equals(key) ? last : writable(key, TableHash.rowHash(key));
    }

    /** Returns the row for the next puts, and creates it if necessary. The caller must then put a position. */
    StoredRow writable(String key, long rowHash) {
        StoredRow row = writableSegment(segmentOf(rowHash)).writable(key, rowHash, latestInUse.get());
        lastRow = row;
        return row;
    }

    /** Returns the row that most likely has this hash, for {@link RowPrefetch}. */
    @Nullable
    StoredRow likely(long rowHash) {
        return segments[segmentOf(rowHash)].likely(rowHash);
    }

    private Segment writableSegment(int at) {
        Segment segment = segments[at];
        if (segment.generation() != generation) {
            segment = segment.copy(generation, segment.generation() < pinnedGeneration);
            segments[at] = segment;
        }
        return segment;
    }

    /** Selects the segment by the high bits of the hash, so that segments are in hash order. */
    static int segmentOf(long rowHash) {
        return (int) (rowHash >>> (Long.SIZE - SEGMENT_BITS));
    }
}
