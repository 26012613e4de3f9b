package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state: all consumer offsets, claims and bookmarks, built by applying the log's commands. The state
 * machine thread is the only writer, and any number of threads may read. Readers never see a partly applied log entry.
 *
 * <p>If a change throws, the entry may be partly applied. The table then rejects further reads and writes, because a
 * replica that has diverged from the others must not serve requests.
 */
public final class OffsetTable {

    /**
     * This lock is not reentrant. The callbacks passed to {@link #apply} and {@link #read} must therefore not call back
     * into the table, except to get its summary.
     */
    private final StampedLock lock = new StampedLock();

    /** Guarded by {@link #lock}, except in the methods that do not block. */
    private volatile TableContent content;

    /** Why the table is unusable, or null if it is usable. Guarded by {@link #lock}. */
    private @Nullable String rejection;

    /** Number of held positions. Updated together with {@link #summary}. */
    private volatile long held;

    /** Estimated heap usage, in bytes. Updated together with {@link #summary}. */
    private volatile long heapBytes;

    /** The sum of the results of {@link #apply}. Updated together with {@link #summary}. */
    private volatile long changes;

    /** Creates an empty table at the oldest format level. */
    public OffsetTable() {
        this(new TableContent());
    }

    /** Creates an empty table at a {@link FormatLevel}. */
    public static OffsetTable empty(int formatLevel) {
        Builder empty = new Builder();
        empty.raiseFormatLevel(formatLevel);
        return empty.build(0, 0, 0, 0);
    }

    private OffsetTable(TableContent content) {
        this.content = content;
        this.held = content.rows().held();
        this.heapBytes = content.heapBytes();
    }

    /** Applies one log entry without an observer. */
    public int apply(long index, long term, long timeMillis, Consumer<OffsetEditor> change) {
        return apply(index, term, timeMillis, change, ChangeObserver.NONE);
    }

    /**
     * Applies one log entry. All its changes become visible atomically, together with its index.
     *
     * @param index the entry's index, greater than the previous entry's
     * @param term the entry's term, at least the previous entry's
     * @param timeMillis the command's timestamp; the table keeps the greatest timestamp it has seen
     * @param change the change to make; the editor is valid only during the call
     * @param observer receives the changed positions before this method returns
     * @return the number of positions set, removed or released, plus the number of brokers' claims removed
     */
    public int apply(long index, long term, long timeMillis, Consumer<OffsetEditor> change, ChangeObserver observer) {
        long stamp = lock.writeLock();
        try {
            requireUsable();
            TableContent table = content;
            TableSummary before = table.summary();
            long changesBefore = changes;
            if (index <= before.index() || term < before.term()) {
                throw new IllegalArgumentException("index=%s term=%s, expected to follow index=%s term=%s"
                        .formatted(index, term, before.index(), before.term()));
            }
            rejection = "a command failed while it was being applied";
            long time = Math.max(before.timeMillis(), timeMillis);
            TableEditor editor = new TableEditor(table, index, time);
            table.rows().beginChange(time, observer);
            table.claims().beginChange(index, observer);
            change.accept(editor);
            table.claims().endChange();
            table.rows().endChange();
            rejection = null;
            updateTotals();
            changes = changesBefore + editor.changed();
            table.summarize(index, term, time, before.commands() + 1);
            return editor.changed();
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /**
     * Runs {@code reader} on a consistent view of the table. The writer is blocked while {@code reader} runs, so
     * {@code reader} must be fast.
     *
     * @param reader must neither keep the view nor call back into the table
     */
    public <R extends @Nullable Object> R read(Function<? super OffsetView, R> reader) {
        long stamp = lock.readLock();
        try {
            requireUsable();
            return reader.apply(content);
        } finally {
            lock.unlockRead(stamp);
        }
    }

    /**
     * Returns an immutable view of the current state, which can be read while later commands are applied. The writer is
     * blocked only while the segment array is copied. Afterwards, the writer copies each segment and each row before it
     * first modifies that segment or row; {@link FrozenOffsets#release} ends that.
     */
    public FrozenOffsets freeze() {
        long stamp = lock.writeLock();
        try {
            requireUsable();
            return content.freeze();
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /** Returns the table's log index, position count and hash. Does not block. */
    public TableSummary summary() {
        return content.summary();
    }

    /** Returns all claims, ordered by broker name. Does not block, so the claims can be from different revisions. */
    public List<Claim> claims() {
        return content.claims().list();
    }

    /** Returns a broker's claim, or null. Does not block, so the claim can be from the entry that is being applied. */
    public @Nullable Claim claim(String broker) {
        return content.claims().claim(broker);
    }

    /** Returns whether the table has the remainder of a broker's {@linkplain Claim#isForgotten forgotten} claim. Does not block. */
    public boolean isForgotten(String broker) {
        Claim kept = content.claims().claimOrRemainder(broker);
        return kept != null && kept.isForgotten();
    }

    /** Counts the claims that were created or written under at this time or later. Never blocks. */
    public int claimsActiveSince(long timeMillis) {
        return content.claims().activeSince(timeMillis);
    }

    /** Passes on each broker for which the last entry recorded an unseen change. Only the writer may call this. */
    public void forEachChangedBroker(Consumer<String> broker) {
        content.claims().forEachRecorded(broker);
    }

    /** Returns the number of positions. Does not block. */
    public long positions() {
        return summary().positions();
    }

    /** Returns how many changes all entries have made to this instance, as {@link #apply} counts them. Does not block. */
    public long changes() {
        return changes;
    }

    /** Returns the number of held positions. Does not block. */
    public long held() {
        return held;
    }

    /** Returns the estimated heap usage, in bytes. Does not block. */
    public long heapBytes() {
        return heapBytes;
    }

    /**
     * Atomically replaces this table's content and summary with those of a loaded table. Existing frozen views are
     * unaffected.
     *
     * @param loaded the source table, which is empty and unusable afterwards
     */
    public void replaceWith(OffsetTable loaded) {
        if (loaded == this) {
            throw new IllegalArgumentException("a table cannot be replaced with itself");
        }
        TableContent next = loaded.handOver();
        long stamp = lock.writeLock();
        try {
            content = next;
            updateTotals();
            rejection = null;
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /** Returns the content and makes this table unusable. */
    private TableContent handOver() {
        long stamp = lock.writeLock();
        try {
            requireUsable();
            TableContent former = content;
            content = new TableContent();
            updateTotals();
            rejection = "its content was moved to another table";
            return former;
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    private void requireUsable() {
        if (rejection != null) {
            throw new IllegalStateException(
                    "the table is unusable after index=" + summary().index() + ": " + rejection);
        }
    }

    private void updateTotals() {
        held = content.rows().held();
        heapBytes = content.heapBytes();
    }

    /**
     * Builds one table from the positions in a file. The table computes its own position count and hash, which the
     * loader compares with those recorded in the file. Not thread-safe.
     */
    public static final class Builder {

        private final TableContent table = new TableContent();

        /** The rows that were added whole, and have no moved times yet. A file lists the times in this order. */
        private final Queue<StoredRow> withoutTimes = new ArrayDeque<>();

        private boolean built;

        /** Row key of the last put, which has already been validated. */
        private String lastRow = "";

        /**
         * Sets one position; the last value wins. Fastest when positions arrive grouped by row. Raises the table's
         * format level to the one that the row's names need.
         *
         * @param row a row key created by {@link RowKey#of}
         * @throws IllegalArgumentException if the queue id or the offset is out of range
         * @throws InvalidPositionException if the row key is invalid
         */
        public void put(String row, int queueId, long offset) {
            if (!row.equals(lastRow)) {
                lastRow = RowKey.requireValid(row);
                raiseFormatLevel(FormatLevel.ofRow(row));
            }
            requireUnbuilt().put(row, queueId, offset);
        }

        /**
         * Adds a row whose queue ids are 0 to {@code size} - 1. Unlike {@link #put}, it allocates the row once.
         *
         * @param offsets none of the first {@code size} may be negative
         * @return the row's key, or null if the row exists or a name is invalid. Nothing is changed in these cases
         */
        public @Nullable String addRow(String broker, String topicAtGroup, long[] offsets, int size) {
            String key;
            try {
                key = RowKey.of(broker, topicAtGroup);
            } catch (InvalidPositionException e) {
                return null;
            }
            String added = addValidRow(key, TableHash.rowHash(key), offsets, size);
            if (requireUnbuilt().formatLevel() < FormatLevel.EXTENDED_NAMES) {
                raiseFormatLevel(FormatLevel.ofRow(key));
            }
            return added;
        }

        @Nullable
        String addValidRow(String key, long hash, long[] offsets, int size) {
            if (size < 1 || size > PositionKey.QUEUE_ID_MAX + 1) {
                throw new IllegalArgumentException("row=" + key + " size=" + size);
            }
            StoredRow row = new StoredRow(key, hash, offsets, size);
            if (!requireUnbuilt().load(row)) {
                return null;
            }
            withoutTimes.add(row);
            return key;
        }

        /** Sizes the table for about this many rows, so that it grows less often while they are added. */
        public void expectRows(int rows) {
            requireUnbuilt().reserve(rows);
        }

        /**
         * Marks a previously added position as held.
         *
         * @return false if the position is missing, has a different offset, or is already held. Nothing is changed in
         *     these cases
         */
        public boolean hold(String row, int queueId, long offset) {
            RowDirectory content = requireUnbuilt();
            PositionKey key = new PositionKey(row, queueId);
            if (content.offset(key) != offset || content.held(key)) {
                return false;
            }
            content.putHeld(row, queueId, offset);
            return true;
        }

        /**
         * Adds a claim, after all positions. Raises the table's format level to the one that the claim needs.
         *
         * @param unseen within a row, a change of the whole row must come first
         * @throws IllegalArgumentException if the broker already has a claim, or an unseen position does not exist
         */
        public void claim(Claim claim, List<UnseenChange> unseen) {
            RowDirectory content = requireUnbuilt();
            if (table.claim(claim.broker()) != null) {
                throw new IllegalArgumentException("broker=" + claim.broker() + " has two claims");
            }
            for (UnseenChange change : unseen) {
                if (change.queueId() != UnseenChange.WHOLE_ROW
                        && content.offset(new PositionKey(change.row(), change.queueId())) == OffsetView.NONE) {
                    throw new IllegalArgumentException("row=%s queueId=%s has an unseen change, but no offset"
                            .formatted(change.row(), change.queueId()));
                }
            }
            content.raiseFormatLevel(claim.formatLevel());
            table.claims().load(claim, unseen);
        }

        /** Raises the table's {@link FormatLevel}; a level that is not higher has no effect. */
        public void raiseFormatLevel(int level) {
            requireUnbuilt().raiseFormatLevel(level);
        }

        /**
         * Sets when each position of a row last moved. Raises the table's format level to the one that stores times.
         *
         * @param seconds one {@linkplain OffsetRow#movedSeconds(int) time} per position, or one time for all
         * @throws IllegalArgumentException if the row does not exist or has a different number of positions
         */
        public void moved(String row, long[] seconds) {
            raiseFormatLevel(FormatLevel.HISTORY);
            StoredRow next = withoutTimes.peek();
            boolean isNext = next != null && next.key().equals(row);
            RowDirectory.loadMoved(
                    row, isNext ? withoutTimes.remove() : requireUnbuilt().find(row), seconds);
        }

        /**
         * Adds a bookmark. Raises the table's format level to the one that bookmarks need.
         *
         * @param rows the bookmark's positions; this builder cannot be used afterwards
         * @throws IllegalArgumentException if the name is taken, or the number of positions differs
         */
        public void bookmark(StoredBookmark bookmark, Builder rows) {
            RowDirectory bookmarked = rows.requireUnbuilt();
            requireUnbuilt();
            if (table.bookmark(bookmark.name()) != null) {
                throw new IllegalArgumentException("the name appears twice");
            }
            if (bookmarked.positions() != bookmark.positions()) {
                throw new IllegalArgumentException(
                        "positions=%s, but its rows have %s".formatted(bookmark.positions(), bookmarked.positions()));
            }
            table.addBookmark(bookmark, bookmarked);
            rows.built = true;
        }

        /**
         * Adds a group claim. Raises the table's format level to the one that group claims need.
         *
         * @throws IllegalArgumentException if the group already has a claim with that scope
         */
        public void groupClaim(GroupClaim claim) {
            requireUnbuilt();
            if (table.groupClaim(claim.group(), claim.scope()) != null) {
                throw new IllegalArgumentException("the group and scope appear twice");
            }
            table.putGroupClaim(claim);
        }

        /** Builds the table at the given log index and term. The builder cannot be used afterwards. */
        public OffsetTable build(long index, long term, long timeMillis, long commands) {
            requireUnbuilt();
            built = true;
            table.summarize(index, term, timeMillis, commands);
            return new OffsetTable(table);
        }

        private RowDirectory requireUnbuilt() {
            if (built) {
                throw new IllegalStateException("the table has already been built");
            }
            return table.rows();
        }
    }
}
