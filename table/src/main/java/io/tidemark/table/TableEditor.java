package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies one log entry to a table, and records the changes that brokers have not seen. */
final class TableEditor implements OffsetEditor {

    private final TableContent table;
    private final RowDirectory rows;
    private final ClaimDirectory claims;
    private final UnfollowedResets resets;
    private final long revision;

    /** The table's time at this entry, in milliseconds since the epoch. */
    private final long tableMillis;

    private int claimsRemoved;

    TableEditor(TableContent table, long revision, long tableMillis) {
        this.table = table;
        this.rows = table.rows();
        this.claims = table.claims();
        this.resets = table.resets();
        this.revision = revision;
        this.tableMillis = tableMillis;
    }

    @Override
    public OffsetView view() {
        return table;
    }

    /** Returns the number of positions set, removed or released, plus the number of brokers' claims removed. */
    int changed() {
        return rows.changed() + claimsRemoved;
    }

    @Override
    public void put(String row, int queueId, long offset) {
        rows.put(row, queueId, offset);
        resets.forget(row, queueId);
        claims.record(row, queueId);
    }

    @Override
    public void putHeld(String row, int queueId, long offset) {
        rows.putHeld(row, queueId, offset);
        resets.record(row, queueId, revision);
        claims.record(row, queueId);
    }

    @Override
    public void release(String row, int queueId) {
        long reset = table.resetRevision(new PositionKey(row, queueId));
        if (rows.formatLevel() < FormatLevel.HISTORY) {
            // This level has no conditional commit, with which a client could follow the reset.
            resets.forget(row, queueId);
        } else if (reset > 0) {
            resets.record(row, queueId, reset);
        }
        rows.release(row, queueId);
    }

    @Override
    public void remove(RowSelection selection) {
        List<StoredRow> gone = rows.select(selection);
        rows.delete(gone);
        gone.forEach(row -> resets.forgetRow(row.key()));
        gone.forEach(row -> claims.record(row.key(), UnseenChange.WHOLE_ROW));
        if (selection.topic().isEmpty() && selection.broker().equals(RowSelection.ANY_BROKER)) {
            table.groupClaims().removeGroup(selection.group());
        }
    }

    @Override
    public void removePositions(Collection<PositionKey> keys) {
        keys.forEach(key -> resets.forget(key.row(), key.queueId()));
        rows.deletePositions(keys, key -> claims.record(key, UnseenChange.WHOLE_ROW));
    }

    @Override
    public void copy(RowSelection source, String destination) {
        rows.copy(source, destination, key -> {
            resets.forgetRow(key);
            claims.record(key, UnseenChange.WHOLE_ROW);
        });
    }

    @Override
    public void raiseFormatLevel(int level) {
        rows.raiseFormatLevel(level);
    }

    @Override
    public @Nullable Claim claim(String broker) {
        return claims.claim(broker);
    }

    @Override
    public int claimCount() {
        return claims.claimCount();
    }

    @Override
    public void putClaim(String broker, Claimant claimant, long timeMillis) {
        // A table with a claim can be saved only at this level.
        rows.raiseFormatLevel(FormatLevel.CLAIMS);
        claims.put(broker, claimant, timeMillis);
    }

    @Override
    public void removeClaim(String broker) {
        if (claims.remove(broker)) {
            claimsRemoved++;
        } else if (!rows.hasRowOf(broker)) {
            // The lineage would prove to a returning broker that the empty table is later than its own.
            claims.drop(broker);
        }
    }

    @Override
    public void putNotice(String broker, StoredNotice notice) {
        if (claims.claim(broker) != null) {
            rows.raiseFormatLevel(FormatLevel.LINEAGE);
            claims.note(broker, notice);
        }
    }

    @Override
    public void write(BrokerWrite write, long timeMillis) {
        rows.raiseFormatLevel(write.formatLevel());
        UnseenChanges unseen = claims.written(write, timeMillis);
        if (unseen == null) {
            return;
        }
        BrokerRows written = write.rows();
        deleteShrinkingRows(written, unseen);
        RowPrefetch prefetch = new RowPrefetch(rows, written);
        for (int r = 0; r < written.rows(); r++) {
            long hash = prefetch.next(r);
            String key = written.key(r);
            UnseenRow protectedRow = unseen.of(key);
            if (protectedRow != null && written.replaces(r)) {
                continue;
            }
            StoredRow target = null;
            for (int at = written.start(r); at < written.end(r); at++) {
                if (protectedRow == null || !protectedRow.covers(written.queueId(at))) {
                    target = target == null ? rows.writable(key, hash) : target;
                    rows.put(target, written.queueId(at), written.offset(at), false);
                    resets.forget(key, written.queueId(at));
                }
            }
        }
    }

    /** Deletes the rows that a replacing row takes positions from. All at once, because each removal rehashes. */
    private void deleteShrinkingRows(BrokerRows written, UnseenChanges unseen) {
        Set<StoredRow> shrinking = new HashSet<>();
        for (int r = 0; r < written.rows(); r++) {
            StoredRow stored =
                    written.replaces(r) && unseen.of(written.key(r)) == null ? rows.find(written.key(r)) : null;
            for (int i = 0; stored != null && i < stored.size(); i++) {
                if (!written.lists(r, stored.queueId(i))) {
                    shrinking.add(stored);
                    break;
                }
            }
        }
        if (!shrinking.isEmpty()) {
            rows.delete(List.copyOf(shrinking));
            shrinking.forEach(row -> resets.forgetRow(row.key()));
        }
    }

    @Override
    public void advance(BrokerRows advanced) {
        for (int r = 0; r < advanced.rows(); r++) {
            String key = advanced.key(r);
            if (claims.hasUnseenWholeRow(advanced.broker(), key)) {
                continue;
            }
            // The puts below can replace this row with a copy, but each of them touches another queue id.
            StoredRow stored = rows.find(key);
            for (int at = advanced.start(r); at < advanced.end(r); at++) {
                int i = stored == null ? -1 : stored.find(advanced.queueId(at));
                if (stored == null || i < 0 || (!stored.held(i) && stored.offset(i) < advanced.offset(at))) {
                    put(key, advanced.queueId(at), advanced.offset(at));
                }
            }
        }
    }

    @Override
    public void putBookmark(String name, String group, String account, String reason) {
        RowDirectory bookmarked =
                group.isEmpty() ? rows : rows.share(new RowSelection("", group, RowSelection.ANY_BROKER));
        table.addBookmark(
                new StoredBookmark(name, group, revision, tableMillis, account, reason, bookmarked.positions()),
                bookmarked);
    }

    @Override
    public void removeBookmark(String name) {
        table.removeBookmark(name);
    }

    @Override
    public void putGroupClaim(String group, String scope, String owner, long session) {
        table.putGroupClaim(new GroupClaim(group, scope, revision, owner, session, 0));
    }

    @Override
    public void advanceGroupClaim(String group, String scope, long sequence) {
        GroupClaim claim = Objects.requireNonNull(table.groupClaim(group, scope), group);
        table.putGroupClaim(new GroupClaim(group, scope, claim.token(), claim.owner(), claim.session(), sequence));
    }

    @Override
    public void removeGroupClaim(String group, String scope) {
        table.groupClaims().remove(group, scope);
    }
}
