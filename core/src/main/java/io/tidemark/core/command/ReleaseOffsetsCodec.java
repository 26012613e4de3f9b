package io.tidemark.core.command;

import io.tidemark.core.offset.PositionKey;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of a {@link ReleaseOffsets}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * positions                  at least 1
 * for each run (consecutive positions of the same row), until the runs add up to positions:
 *   keyLength, key           ASCII: topic@group or topic@group@broker; differs from the previous run's key
 *   runPositions             at least 1
 *   queueId                  one for each position in the run
 * </pre>
 */
final class ReleaseOffsetsCodec implements BodyCodec<ReleaseOffsets> {

    @Override
    public int bytes(ReleaseOffsets command) {
        List<PositionKey> keys = command.keys();
        int bytes = Varint.bytes(keys.size());
        for (int from = 0, to; from < keys.size(); from = to) {
            to = runEnd(keys, from);
            int keyLength = keys.get(from).row().length();
            bytes += Varint.bytes(keyLength) + keyLength + Varint.bytes(to - from);
            for (PositionKey key : keys.subList(from, to)) {
                bytes += Varint.bytes(key.queueId());
            }
        }
        return bytes;
    }

    @Override
    public void write(ReleaseOffsets command, EntryWriter body) {
        List<PositionKey> keys = command.keys();
        body.writeVarint(keys.size());
        for (int from = 0, to; from < keys.size(); from = to) {
            to = runEnd(keys, from);
            body.writeAscii(keys.get(from).row());
            body.writeVarint(to - from);
            for (PositionKey key : keys.subList(from, to)) {
                body.writeVarint(key.queueId());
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
    @Override
    public ReleaseOffsets read(long timeMillis, EntryReader body) throws DamagedCommandException {
        int positions = body.readVarint("positions", 1, body.remaining());
        List<PositionKey> keys = new ArrayList<>(positions);
        String before = "";
        while (keys.size() < positions) {
            String row = body.readRowKey();
            if (row.equals(before)) {
                throw body.corruption("key=" + row + " twice in a row");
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
