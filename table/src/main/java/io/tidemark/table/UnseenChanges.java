package io.tidemark.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The unseen changes of one claim, by row. Not thread-safe. After {@link #freeze}, the instance is immutable, and the
 * table's writer continues with a {@link #writable} copy.
 */
final class UnseenChanges {

    /** Maximum number of positions that a watch returns. */
    private static final int WATCHED_POSITIONS_MAX = 65_536;

    private final Map<String, UnseenRow> rows = new HashMap<>();
    private int size;
    private long hash;
    private long heapBytes;
    private boolean frozen;

    /** The lowest revision of any change, or less. Lets most writes skip the search for changes to drop. */
    private long oldest = Long.MAX_VALUE;

    int size() {
        return size;
    }

    long hash() {
        return hash;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Returns a row's unseen changes, or null if it has none. */
    @Nullable
    UnseenRow of(String row) {
        return size == 0 ? null : rows.get(row);
    }

    UnseenChanges freeze() {
        frozen = true;
        return this;
    }

    /** Returns this instance, or a copy if it is frozen. */
    UnseenChanges writable() {
        if (!frozen) {
            return this;
        }
        UnseenChanges copy = new UnseenChanges();
        rows.forEach((key, row) -> copy.add(new UnseenRow(row)));
        copy.oldest = oldest;
        return copy;
    }

    /** Records a change; see {@link UnseenChange}. The instance must be writable. */
    void record(String key, int queueId, long revision) {
        UnseenRow row = rows.computeIfAbsent(key, UnseenRow::new);
        count(row, -1);
        row.record(queueId, revision);
        count(row, 1);
        oldest = Math.min(oldest, revision);
    }

    /** Returns the changes above a revision. This instance must not be used afterwards, except by frozen views. */
    UnseenChanges above(long seen) {
        if (seen < oldest) {
            return this;
        }
        // A new map, because a HashMap never shrinks.
        UnseenChanges rest = new UnseenChanges();
        for (UnseenRow original : rows.values()) {
            UnseenRow row = frozen ? new UnseenRow(original) : original;
            rest.oldest = Math.min(rest.oldest, row.dropUpTo(seen));
            if (row.size() > 0) {
                rest.add(row);
            }
        }
        return rest;
    }

    /** Returns a copy with only the changes of whole rows. */
    UnseenChanges wholeRows() {
        UnseenChanges kept = new UnseenChanges();
        for (UnseenRow row : rows.values()) {
            if (row.wholeRowRevision() > 0) {
                kept.record(row.key(), UnseenChange.WHOLE_ROW, row.wholeRowRevision());
            }
        }
        return kept;
    }

    private void add(UnseenRow row) {
        rows.put(row.key(), row);
        count(row, 1);
    }

    private void count(UnseenRow row, int sign) {
        size += sign * row.size();
        hash += sign * row.hash();
        heapBytes += sign * row.heapBytes();
    }

    /** Returns all changes, ordered by row key and queue id. */
    List<UnseenChange> list() {
        List<UnseenChange> changes = new ArrayList<>(size);
        for (UnseenRow row : new TreeMap<>(rows).values()) {
            for (int i = 0; i < row.size(); i++) {
                changes.add(new UnseenChange(row.key(), row.queueId(i), row.revision(i)));
            }
        }
        return changes;
    }

    /**
     * Returns the current content in {@code table} of the changes above a revision, as far as they fit. Whole rows come
     * first, because a listing does not show that a row was deleted or cloned.
     */
    BrokerChanges contentAbove(long since, String broker, RowDirectory table) {
        BrokerRows.Builder content = new BrokerRows.Builder(broker);
        boolean omitted = false;
        for (UnseenRow row : rows.values()) {
            if (row.wholeRowRevision() > since) {
                StoredRow stored = table.find(row.key());
                if (stored == null || content.positions() + stored.size() <= WATCHED_POSITIONS_MAX) {
                    content.addWholeRow(row.key(), stored);
                } else {
                    omitted = true;
                }
            }
        }
        for (UnseenRow row : rows.values()) {
            if (row.wholeRowRevision() <= since) {
                if (content.positions() + row.positionsAbove(since) <= WATCHED_POSITIONS_MAX) {
                    addPositions(row, since, table, content);
                } else {
                    omitted = true;
                }
            }
        }
        return new BrokerChanges(content.build(), omitted);
    }

    /** Every unseen position exists, because a removal either supersedes the change or is blocked by it. */
    private static void addPositions(UnseenRow row, long since, RowDirectory table, BrokerRows.Builder content) {
        StoredRow stored = null;
        for (int i = 0; i < row.size(); i++) {
            if (row.revision(i) > since) {
                if (stored == null) {
                    stored = Objects.requireNonNull(table.find(row.key()), row.key());
                    content.addRow(row.key(), false);
                }
                int at = stored.find(row.queueId(i));
                content.put(row.queueId(i), stored.offset(at), stored.held(at));
            }
        }
    }
}
