package io.tidemark.core.command;

import io.tidemark.core.offset.PositionKey;

/**
 * The body of a {@link CommitOffsets}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * rows
 * positions                  the total over all rows
 * for each row:
 *   keyLength, key           ASCII: topic@group or topic@group@broker
 *   rowPositions             at least 1
 *   for each position, in ascending order of the queue ids:
 *     queueIdStep            first position: queueId; later positions: queueId - previous queueId - 1
 *     offset
 * </pre>
 *
 * <p>The encoder writes each row once, in insertion order. The decoder also accepts repeated rows, and rows in any
 * order.
 */
final class CommitOffsetsCodec implements BodyCodec<CommitOffsets> {

    /** Maximum size of an encoded command without its rows, in bytes. */
    static final int FRAME_BYTES_MAX = CommandCodec.FRAME_BYTES + 2 * Varint.SHORT_BYTES_MAX;

    /** Minimum size of a position: one byte each for {@code queueIdStep} and {@code offset}. */
    private static final int POSITION_BYTES_MIN = 2;

    /** Minimum size of a row: {@code keyLength}, a three-byte key, {@code rowPositions} and one position. */
    private static final int ROW_BYTES_MIN = 1 + 3 + 1 + POSITION_BYTES_MIN;

    @Override
    public int bytes(CommitOffsets command) {
        int bytes = Varint.bytes(command.rows()) + Varint.bytes(command.positions());
        int at = 0;
        for (int r = 0; r < command.rows(); r++) {
            int keyLength = command.row(r).length();
            int end = command.rowEnd(r);
            bytes += Varint.bytes(keyLength) + keyLength + Varint.bytes(end - at);
            int nextId = 0;
            for (; at < end; at++) {
                bytes += Varint.bytes(command.queueId(at) - nextId) + Varint.bytes(command.offset(at));
                nextId = command.queueId(at) + 1;
            }
        }
        return bytes;
    }

    @Override
    public void write(CommitOffsets command, EntryWriter body) {
        body.writeVarint(command.rows());
        body.writeVarint(command.positions());
        int at = 0;
        for (int r = 0; r < command.rows(); r++) {
            int end = command.rowEnd(r);
            body.writeAscii(command.row(r));
            body.writeVarint(end - at);
            int nextId = 0;
            for (; at < end; at++) {
                body.writeVarint(command.queueId(at) - nextId);
                body.writeVarint(command.offset(at));
                nextId = command.queueId(at) + 1;
            }
        }
    }

    /** Checks each count against the remaining bytes before allocating, so a corrupt count cannot exhaust the heap. */
    @Override
    public CommitOffsets read(long timeMillis, EntryReader body) throws DamagedCommandException {
        int rowCount = body.readVarint("rows", 1, body.remaining() / ROW_BYTES_MIN);
        int positions = body.readVarint("positions", rowCount, body.remaining() / POSITION_BYTES_MIN);
        String[] rows = new String[rowCount];
        int[] rowEnds = new int[rowCount];
        char[] queueIds = new char[positions];
        long[] offsets = new long[positions];
        int at = 0;
        for (int r = 0; r < rowCount; r++) {
            rows[r] = body.readRowKey();
            rowEnds[r] = at + body.readVarint("rowPositions", 1, positions - at);
            int nextId = 0;
            for (; at < rowEnds[r]; at++) {
                int queueId = nextId + body.readVarint("queueIdStep", 0, PositionKey.QUEUE_ID_MAX - nextId);
                queueIds[at] = (char) queueId;
                offsets[at] = body.readVarint();
                nextId = queueId + 1;
            }
        }
        if (at < positions) {
            throw body.corruption("positions=%s, expected %s".formatted(at, positions));
        }
        return new CommitOffsets(timeMillis, rows, rowEnds, queueIds, offsets);
    }
}
