package io.tidemark.core.command;

import io.tidemark.core.offset.OffsetView;
import io.tidemark.core.offset.PositionKey;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The body of a {@link RestoreOffsets}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * positions                  at least 1
 * for each position, in ascending order of row key and queue id:
 *   key                      see {@link PositionKeyCodec}
 *   hasOffset                0 removes the position
 *   offset                   only if hasOffset is 1
 * </pre>
 */
final class RestoreOffsetsCodec implements BodyCodec<RestoreOffsets> {

    @Override
    public int bytes(RestoreOffsets command) {
        PositionKeyCodec keys = new PositionKeyCodec();
        int bytes = Varint.bytes(command.positions());
        for (Map.Entry<PositionKey, Long> position : command.offsets().entrySet()) {
            long offset = position.getValue();
            bytes += keys.bytes(position.getKey()) + 1 + (offset == OffsetView.NONE ? 0 : Varint.bytes(offset));
        }
        return bytes;
    }

    @Override
    public void write(RestoreOffsets command, EntryWriter body) {
        PositionKeyCodec keys = new PositionKeyCodec();
        body.writeVarint(command.positions());
        command.offsets().forEach((key, offset) -> {
            keys.write(key, body);
            body.writeVarint(offset == OffsetView.NONE ? 0 : 1);
            if (offset != OffsetView.NONE) {
                body.writeVarint(offset);
            }
        });
    }

    @Override
    public RestoreOffsets read(long timeMillis, EntryReader body) throws DamagedCommandException {
        PositionKeyCodec keys = new PositionKeyCodec();
        SortedMap<PositionKey, Long> offsets = new TreeMap<>();
        for (int left = body.readVarint("positions", 1, body.remaining()); left > 0; left--) {
            PositionKey key = keys.read(body);
            if (!offsets.isEmpty() && key.compareTo(offsets.lastKey()) <= 0) {
                throw body.corruption(
                        "key=%s queueId=%s is not in ascending order".formatted(key.row(), key.queueId()));
            }
            offsets.put(key, body.readVarint("hasOffset", 0, 1) == 1 ? body.readVarint() : OffsetView.NONE);
        }
        return RestoreOffsets.of(timeMillis, offsets);
    }
}
