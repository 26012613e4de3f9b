package io.tidemark.history.store;

import io.tidemark.core.offset.RowKey;
import io.tidemark.table.FrozenOffsets;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Finds the event that deleted a group. Used for one page, by one thread.
 *
 * <p>An event's kind does not show this: a delete may leave other topics, and an undo may remove a whole group. But every
 * removal is an event. So if a group has no position now, its newest event with positions removed the last of them.
 */
final class Deletions {

    /** Bounds the work for a group that is still being claimed. Its deletion then counts as unknown. */
    private static final int LATER_EVENTS_MAX = 100;

    private final HistoryView view;
    private final FrozenOffsets table;
    private @Nullable Set<String> existingGroups;

    /** @param table the table at the view's state */
    Deletions(HistoryView view, FrozenOffsets table) {
        this.view = view;
        this.table = table;
    }

    /** Returns the event that removed a group's last positions, or null if the group exists or history cannot show it. */
    @Nullable
    StoredEvent of(String group) throws RocksDBException {
        StoredEvent event = newestWithPositions(group);
        if (event == null) {
            return null;
        }
        // A later gap could hide the real deletion.
        long index = event.at().index();
        boolean isNewest = view.coverage.has(span -> span.hasEntry(index) && view.reaches(span, Long.MAX_VALUE));
        return isNewest && !exists(group) ? event : null;
    }

    private @Nullable StoredEvent newestWithPositions(String group) throws RocksDBException {
        byte[] prefix = HistoryKeys.groupEvents(group);
        view.eventLists.seekForPrev(HistoryKeys.groupEvent(group, view.now));
        for (int i = 0; i <= LATER_EVENTS_MAX && HistoryView.isAt(view.eventLists, prefix); i++) {
            StoredEvent event = view.event(HistoryKeys.lastNumber(view.eventLists.key()));
            if (event == null || event.positions() > 0) {
                return event;
            }
            view.eventLists.prev();
        }
        return null;
    }

    private boolean exists(String group) {
        if (existingGroups == null) {
            Set<String> groups = new HashSet<>();
            table.forEachRow((row, offsets) -> groups.add(RowKey.group(row)));
            existingGroups = groups;
        }
        return existingGroups.contains(group);
    }
}
