package io.tidemark.core.command;

import io.tidemark.core.offset.BrokerWrite;

/**
 * The body of a {@link WriteBrokerOffsets}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * token
 * sequence
 * seen
 * logPosition
 * hasMark                    0 or 1
 * mark, skipped              only if hasMark is 1
 * rows                       see {@link BrokerRowsCodec}
 * </pre>
 */
final class WriteBrokerOffsetsCodec implements BodyCodec<WriteBrokerOffsets> {

    @Override
    public int bytes(WriteBrokerOffsets command) {
        BrokerWrite write = command.write();
        return Varint.bytes(write.token())
                + Varint.bytes(write.sequence())
                + Varint.bytes(write.seen())
                + Varint.bytes(write.logPosition())
                + 1
                + (write.hasMark() ? Varint.bytes(write.mark()) + Varint.bytes(write.skipped()) : 0)
                + BrokerRowsCodec.bytes(write.rows());
    }

    @Override
    public void write(WriteBrokerOffsets command, EntryWriter body) {
        BrokerWrite write = command.write();
        body.writeVarint(write.token());
        body.writeVarint(write.sequence());
        body.writeVarint(write.seen());
        body.writeVarint(write.logPosition());
        body.writeVarint(write.hasMark() ? 1 : 0);
        if (write.hasMark()) {
            body.writeVarint(write.mark());
            body.writeVarint(write.skipped());
        }
        BrokerRowsCodec.write(write.rows(), body);
    }

    @Override
    public WriteBrokerOffsets read(long timeMillis, EntryReader body) throws DamagedCommandException {
        long token = body.readVarint();
        long sequence = body.readVarint();
        long seen = body.readVarint();
        long logPosition = body.readVarint();
        boolean hasMark = body.readVarint("hasMark", 0, 1) == 1;
        long mark = hasMark ? body.readVarint() : BrokerWrite.NO_MARK;
        long skipped = hasMark ? body.readVarint() : 0;
        return new WriteBrokerOffsets(
                timeMillis,
                new BrokerWrite(token, sequence, seen, logPosition, mark, skipped, BrokerRowsCodec.read(body)));
    }
}
