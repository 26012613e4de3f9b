package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives positions their earlier values, for an undo. It holds what it sets, like {@link ResetOffsets}. */
public final class RestoreOffsets implements Command {
    /*
     * RestoreOffsets sets and holds positions like ResetOffsets, and can also remove single positions. For a claimed broker, a row that
     * loses a position is an unseen change of the whole row.
     *
     *     positions                    at least 1
     *     for each position, in ascending order of key and queue id:
     *       keyLength, key             as in CommitOffsets; 0 if, and only if, the previous position has the same key
     *       queueId
     *       hasOffset                  0 or 1; 0 removes the position, if it exists
     *       offset                     only if hasOffset is 1
     */

    private final long timeMillis;
    private final SortedMap<PositionKey, Long> offsets;

    private RestoreOffsets(long timeMillis, SortedMap<PositionKey, Long> offsets) {
        this.timeMillis = Command.requireTime(timeMillis);
        this.offsets = offsets;
    }

    /**
     * Creates the command.
     *
     * @param offsets the new offsets, at least one; {@link OffsetView#NONE} removes a position
     * @throws IllegalArgumentException if there is no position, or an offset is below {@link OffsetView#NONE}
     */
    public static RestoreOffsets of(long timeMillis, Map<PositionKey, Long> offsets) {
        if (offsets.isEmpty()) {
            throw new IllegalArgumentException("positions is empty, expected at least one");
        }
        offsets.values().forEach(offset -> Claim.requireAtLeast("offset", offset, OffsetView.NONE));
        return new RestoreOffsets(timeMillis, Collections.unmodifiableSortedMap(new TreeMap<>(offsets)));
    }

    /** Returns the new offsets; {@link OffsetView#NONE} removes a position. */
    public SortedMap<PositionKey, Long> offsets() {
        return offsets;
    }

    /** Returns the number of positions to set or remove, at least 1. */
    public int positions() {
        return offsets.size();
    }

    /** Returns the number of positions that the command would add to a table. */
    public long newPositions(OffsetView table) {
        return offsets.entrySet().stream()
                .filter(entry -> entry.getValue() != OffsetView.NONE && table.offset(entry.getKey()) == OffsetView.NONE)
                .count();
    }

    @Override
    public long timeMillis() {
        return timeMillis;
    }

    @Override
    public RestoreOffsets at(long otherMillis) {
        return new RestoreOffsets(otherMillis, offsets);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        // Removals come first: their unseen change of the whole row would supersede those of the row's positions.
        editor.removePositions(offsets.entrySet().stream()
                .filter(entry -> entry.getValue() == OffsetView.NONE)
                .map(Map.Entry::getKey)
                .toList());
        offsets.forEach((key, offset) -> {
            if (offset != OffsetView.NONE) {
                editor.putHeld(key.row(), key.queueId(), offset);
            }
        });
    }

    @Override
    public String toString() {
        return "RestoreOffsets[timeMillis=" + timeMillis + ", positions=" + offsets.size() + "]";
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * positions                  at least 1
     * for each position, in ascending order of row key and queue id:
     *   key                      see {@link PositionKeyCodec}
     *   hasOffset                0 removes the position
     *   offset                   only if hasOffset is 1
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        PositionKeyCodec keys = new PositionKeyCodec();
        body.varint(positions());
        offsets().forEach((key, offset) -> {
            keys.write(key, body);
            body.varint(offset == OffsetView.NONE ? 0 : 1);
            if (offset != OffsetView.NONE) {
                body.varint(offset);
            }
        });
    }

    static RestoreOffsets readBody(long timeMillis, EntryReader body) {
        PositionKeyCodec keys = new PositionKeyCodec();
        SortedMap<PositionKey, Long> offsets = new TreeMap<>();
        for (int left = body.readVarint("positions", 1, body.remaining()); left > 0; left--) {
            PositionKey key = keys.read(body);
            if (!offsets.isEmpty() && key.compareTo(offsets.lastKey()) <= 0) {
                throw new IllegalArgumentException(
                        "key=%s queueId=%s is not in ascending order".formatted(key.row(), key.queueId()));
            }
            offsets.put(key, body.readVarint("hasOffset", 0, 1) == 1 ? body.readVarint() : OffsetView.NONE);
        }
        return RestoreOffsets.of(timeMillis, offsets);
    }
}
