package io.tidemark.broker.sync;

import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What Tidemark has for this broker, read after claiming it. */
final class StoredOffsets {
    final Claim claim;

    /** All rows, by name. */
    final Map<String, Row> rows = new HashMap<>();

    /** The changes that were made in Tidemark and that no master has seen yet, by row name. */
    final Map<String, Row> unseen = new HashMap<>();

    /** Whether {@link #unseen} is incomplete, because there were too many changes. */
    final boolean overflowed;

    /** The revision up to which changes are included. The rows can include later changes too. */
    final long revision;

    /** Reads the changes before the rows, so that a change in between is delivered again instead of being missed. */
    StoredOffsets(Tidemark tidemark, Claim claim) throws IOException {
        this.claim = claim;
        RowPage changes = tidemark.watch(0, 0);
        overflowed = changes.relist;
        revision = changes.revision;
        collect(changes.rows, unseen);
        RowPage page = tidemark.list("");
        collect(page.rows, rows);
        while (page.more) {
            page = tidemark.list(page.rows.get(page.rows.size() - 1).key());
            collect(page.rows, rows);
        }
    }

    private static void collect(List<Row> rows, Map<String, Row> into) {
        for (Row row : rows) {
            if (RowNames.isReplicated(row.key())) {
                into.put(row.key(), row);
            }
        }
    }
}
