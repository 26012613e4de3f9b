package io.tidemark.broker.sync.table;

import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What Tidemark has for this broker, read after claiming it. */
public final class StoredOffsets {
    public final MasterClaim claim;

    /** All rows, by name. */
    public final Map<String, Row> rows;

    /** The changes that were made in Tidemark and that neither a master nor the broker's table has seen, by row name. */
    public final Map<String, Row> unseen = new HashMap<>();

    /** The changes that are not in {@link #unseen}, because the table has seen their revision, by row name. */
    public final Map<String, Row> outdated = new HashMap<>();
    /** Whether {@link #unseen} is incomplete, because there were too many changes. */
    public final boolean overflowed;

    /** The revision up to which changes are included. The rows can include later changes too. */
    public final long revision;

    /**
     * Reads the changes before the rows, so that a change in between is delivered again instead of being missed.
     *
     * @param appliedRevision the revision up to which the broker's table has Tidemark's changes
     */
    public StoredOffsets(Tidemark tidemark, MasterClaim claim, long appliedRevision) throws IOException {
        this.claim = claim;
        RowPage changes = tidemark.watch(0, 0);
        overflowed = changes.relist;
        revision = changes.revision;
        List<Row> missing =
                appliedRevision == 0 || changes.rows.isEmpty() ? changes.rows : tidemark.watch(appliedRevision, 0).rows;
        collect(missing, unseen);
        collect(changes.rows, outdated);
        outdated.keySet().removeAll(unseen.keySet());
        rows = list(tidemark);
    }

    /** Reads all rows, by name. Each page can be of a later revision than the one before. */
    public static Map<String, Row> list(Tidemark tidemark) throws IOException {
        Map<String, Row> rows = new HashMap<>();
        RowPage page = tidemark.list("");
        collect(page.rows, rows);
        while (page.more) {
            page = tidemark.list(page.rows.get(page.rows.size() - 1).key());
            collect(page.rows, rows);
        }
        return rows;
    }

    public static void collect(List<Row> rows, Map<String, Row> into) {
        rows.stream().filter(row -> RowNames.isReplicated(row.key())).forEach(row -> into.put(row.key(), row));
    }
}
