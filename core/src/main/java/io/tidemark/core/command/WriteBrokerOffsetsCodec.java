package io.tidemark.core.command;

import io.tidemark.core.offset.BrokerRows;
import io.tidemark.core.offset.BrokerWrite;
import io.tidemark.core.offset.Claim;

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
 * lineageLength, lineage     only in the type with a lineage; printable ASCII
 * rows                       see {@link BrokerRowsCodec}
 * </pre>
 */
final class WriteBrokerOffsetsCodec implements BodyCodec<WriteBrokerOffsets> {

    static final WriteBrokerOffsetsCodec WITHOUT_LINEAGE = new WriteBrokerOffsetsCodec(false);
    static final WriteBrokerOffsetsCodec WITH_LINEAGE = new WriteBrokerOffsetsCodec(true);

    private final boolean hasLineage;

    private WriteBrokerOffsetsCodec(boolean hasLineage) {
        this.hasLineage = hasLineage;
    }

    @Override
    public boolean encodes(WriteBrokerOffsets command) {
        return command.write().hasLineage() == hasLineage;
    }

    @Override
    public int bytes(WriteBrokerOffsets command) {
        BrokerWrite write = command.write();
        return Varint.bytes(write.token())
                + Varint.bytes(write.sequence())
                + Varint.bytes(write.seen())
                + Varint.bytes(write.logPosition())
                + 1
                + (write.hasMark() ? Varint.bytes(write.mark()) + Varint.bytes(write.skipped()) : 0)
                + (hasLineage ? EntryWriter.asciiBytes(write.lineage()) : 0)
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
        if (hasLineage) {
            body.writeAscii(write.lineage());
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
        String lineage = hasLineage ? body.readAscii("lineageLength", 1, Claim.LINEAGE_LENGTH_MAX) : "";
        BrokerRows rows = BrokerRowsCodec.read(body);
        try {
            return new WriteBrokerOffsets(
                    timeMillis, new BrokerWrite(token, sequence, seen, logPosition, mark, skipped, rows, lineage));
        } catch (IllegalArgumentException e) {
            throw body.damaged("write", e);
        }
    }
}
