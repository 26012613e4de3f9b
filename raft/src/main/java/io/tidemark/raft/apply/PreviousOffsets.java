package io.tidemark.raft.apply;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.EntryChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.OffsetView;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Gives an admin tool's change at a broker the old offsets that the broker had. The table's can be older, because the
 * broker had not published its latest commits.
 */
final class PreviousOffsets {

    private PreviousOffsets() {}

    /**
     * Returns an entry's changes with the broker's old offsets.
     *
     * @param applied what the entry changed in the table
     * @param table the table after the entry
     */
    static EntryChanges substitute(EntryChanges applied, BrokerRows written, BrokerRows previous, OffsetView table) {
        Map<PositionKey, Long> unreported = new LinkedHashMap<>();
        for (int r = 0; r < previous.rows(); r++) {
            for (int at = previous.start(r); at < previous.end(r); at++) {
                unreported.put(new PositionKey(previous.key(r), previous.queueId(at)), previous.offset(at));
            }
        }
        EntryChanges changes = new EntryChanges();
        for (int i = 0; i < applied.size(); i++) {
            Long atBroker = unreported.remove(new PositionKey(applied.row(i), applied.queueId(i)));
            long otherwise = applied.after(i) == OffsetView.NONE ? applied.before(i) : OffsetView.NONE;
            changes.add(applied.row(i), applied.queueId(i), atBroker != null ? atBroker : otherwise, applied.after(i));
        }
        Set<String> replaced = new HashSet<>();
        for (int r = 0; r < written.rows(); r++) {
            if (written.replaces(r)) {
                replaced.add(written.key(r));
            }
        }
        // The tool removed these positions before the broker had published them.
        unreported.forEach((key, offset) -> {
            if (replaced.contains(key.row()) && table.offset(key) == OffsetView.NONE) {
                changes.add(key.row(), key.queueId(), offset, OffsetView.NONE);
            }
        });
        return applied.isComplete() ? changes : applied;
    }
}
