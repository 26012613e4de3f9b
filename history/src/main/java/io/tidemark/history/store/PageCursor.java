package io.tidemark.history.store;

import io.tidemark.core.offset.RowKey;
import org.jspecify.annotations.Nullable;

/**
 * Where a page begins, as {@code index:time:queueId:row}. It is valid on every node.
 *
 * @param at the event or sample
 * @param slot the lowest position to return from it
 */
record PageCursor(Mark at, Slot slot) {

    /**
     * Parses a cursor.
     *
     * @return null for the first page
     * @throws IllegalArgumentException if the text is not a cursor
     */
    static @Nullable PageCursor parse(String text) {
        if (text.isEmpty()) {
            return null;
        }
        String[] fields = text.split(":", 4);
        if (fields.length < 4) {
            throw new IllegalArgumentException("expected four fields");
        }
        Mark at = new Mark(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
        String name = fields[3].isEmpty() ? "" : HistoryKeys.nameOfRow(RowKey.requireValid(fields[3]));
        return new PageCursor(at, new Slot(name, Integer.parseInt(fields[2])));
    }

    /** Returns the first position to read in the event or sample with this index. */
    static Slot firstSlot(@Nullable PageCursor cursor, long index) {
        return cursor != null && cursor.at.index() == index ? cursor.slot : Slot.START;
    }

    String text() {
        return at.index() + ":" + at.timeMillis() + ":" + slot.queueId() + ":"
                + (slot.name().isEmpty() ? "" : HistoryKeys.rowOfName(slot.name()));
    }
}
