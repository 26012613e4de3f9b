package io.tidemark.table;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports the current entry's changes to a {@link ChangeObserver}. Used only by the table's writer.
 *
 * <p>A command writes each position at most once, so a write is reported immediately. But a command can first remove a
 * row and then write it again. A removed row is therefore kept until the entry ends, and compared with its successor.
 */
final class EntryReport {

    private final SortedMap<String, StoredRow> removed = new TreeMap<>();
    private ChangeObserver observer = ChangeObserver.NONE;
    private boolean wantsAll;

    /** The row that was last reported as changed. Saves calls, because positions arrive grouped by row. */
    private @Nullable StoredRow lastChanged;

    void begin(ChangeObserver next) {
        observer = next;
        wantsAll = next.wantsAll();
        lastChanged = null;
    }

    @SuppressWarnings("ReferenceEquality") // reporting a row twice is harmless
    void changed(StoredRow row) {
        if (row != lastChanged) {
            lastChanged = row;
            observer.rowChanged(row.key());
        }
    }

    void written(String row, int queueId, long before, long after) {
        if ((wantsAll || after < before) && removedRow(row) == null) {
            observer.changed(row, queueId, before, after);
        }
    }

    /** Keeps a row that has left the table. */
    void removed(StoredRow row) {
        removed.putIfAbsent(row.key(), row);
        changed(row);
    }

    /** Returns the row with this key that the current entry has removed, or null. */
    @Nullable
    StoredRow removedRow(String key) {
        return removed.isEmpty() ? null : removed.get(key);
    }

    /** Reports the removed rows. */
    void end(RowDirectory table) {
        if (!removed.isEmpty()) {
            removed.forEach((key, before) -> compare(before, table.find(key)));
            removed.clear();
        }
        begin(ChangeObserver.NONE);
    }

    private void compare(StoredRow before, @Nullable StoredRow after) {
        for (int i = 0; i < before.size(); i++) {
            long offset = after == null ? OffsetView.NONE : after.offsetOf(before.queueId(i));
            if (wantsAll || offset < before.offset(i)) {
                observer.changed(before.key(), before.queueId(i), before.offset(i), offset);
            }
        }
        for (int i = 0; wantsAll && after != null && i < after.size(); i++) {
            if (before.find(after.queueId(i)) < 0) {
                observer.changed(before.key(), after.queueId(i), OffsetView.NONE, after.offset(i));
            }
        }
    }
}
