package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetEditor;
import java.util.ArrayList;
import java.util.List;

/**
 * Releases held positions, after a consumer has read their reset offsets with {@code takeOver}. Positions that are not
 * held are unchanged.
 *
 * @param keys the positions to release, at least one
 */
public record ReleaseOffsets(long timeMillis, List<PositionKey> keys) implements Command {
    /*
     * ReleaseOffsets releases held positions. It ignores positions that are not held or do not exist.
     *
     *     positions                    at least 1
     *     for each run of positions in one row, until that count is reached:
     *       keyLength, key             as in CommitOffsets; differs from the previous run's key
     *       runPositions               at least 1
     *       queueId                    one per position
     */

    public ReleaseOffsets {
        Command.requireTime(timeMillis);
        keys = List.copyOf(keys);
        if (keys.isEmpty()) {
            throw new IllegalArgumentException("keys is empty, expected at least one");
        }
    }

    @Override
    public ReleaseOffsets at(long otherMillis) {
        return new ReleaseOffsets(otherMillis, keys);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        for (PositionKey key : keys) {
            editor.release(key.row(), key.queueId());
        }
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * positions                  at least 1
     * for each run (consecutive positions of the same row), until the runs add up to positions:
     *   keyLength, key           ASCII: topic@group or topic@group@broker; differs from the previous run's key
     *   runPositions             at least 1
     *   queueId                  one for each position in the run
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.varint(keys.size());
        for (int from = 0, to; from < keys.size(); from = to) {
            to = runEnd(keys, from);
            body.text(keys.get(from).row());
            body.varint(to - from);
            for (PositionKey key : keys.subList(from, to)) {
                body.varint(key.queueId());
            }
        }
    }

    private static int runEnd(List<PositionKey> keys, int from) {
        int to = from + 1;
        while (to < keys.size() && keys.get(to).row().equals(keys.get(from).row())) {
            to++;
        }
        return to;
    }

    /** Checks each count against the remaining bytes before allocating, so a corrupt count cannot exhaust the heap. */
    static ReleaseOffsets readBody(long timeMillis, EntryReader body) {
        int positions = body.readVarint("positions", 1, body.remaining());
        List<PositionKey> keys = new ArrayList<>(positions);
        String before = "";
        while (keys.size() < positions) {
            String row = body.readRowKey();
            if (row.equals(before)) {
                throw new IllegalArgumentException("key=" + row + " twice in a row");
            }
            int run = body.readVarint("runPositions", 1, positions - keys.size());
            for (int i = 0; i < run; i++) {
                keys.add(new PositionKey(row, body.readVarint("queueId", 0, PositionKey.QUEUE_ID_MAX)));
            }
            before = row;
        }
        return new ReleaseOffsets(timeMillis, keys);
    }
}
