package io.tidemark.core.command;

import io.tidemark.core.offset.BrokerRows;
import io.tidemark.core.offset.BrokerWrite;
import io.tidemark.core.offset.Claim;
import io.tidemark.core.offset.FormatLevel;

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
 * observing                  only in the types of level 5; 0 or 1
 * lineageLength, lineage     only in the types of level 5; printable ASCII; empty only with observing or previous
 * rows                       see {@link BrokerRowsCodec}
 * previous                   only in the type of an admin's change; rows of the same broker
 * </pre>
 */
final class WriteBrokerOffsetsCodec implements BodyCodec<WriteBrokerOffsets> {

    static final WriteBrokerOffsetsCodec LEVEL_THREE = new WriteBrokerOffsetsCodec(false, false);
    static final WriteBrokerOffsetsCodec LEVEL_FIVE = new WriteBrokerOffsetsCodec(true, false);
    static final WriteBrokerOffsetsCodec ADMIN_CHANGE = new WriteBrokerOffsetsCodec(true, true);

    private final boolean isLevelFive;
    private final boolean hasPrevious;

    private WriteBrokerOffsetsCodec(boolean isLevelFive, boolean hasPrevious) {
        this.isLevelFive = isLevelFive;
        this.hasPrevious = hasPrevious;
    }

    @Override
    public boolean encodes(WriteBrokerOffsets command) {
        return (command.formatLevel() == FormatLevel.LINEAGE) == isLevelFive
                && (command.previous() != null) == hasPrevious;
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
                + (isLevelFive ? 1 + EntryWriter.asciiBytes(write.lineage()) : 0)
                + BrokerRowsCodec.bytes(write.rows())
                + (command.previous() == null ? 0 : BrokerRowsCodec.bytes(command.previous()));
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
        if (isLevelFive) {
            body.writeVarint(write.observing() ? 1 : 0);
            body.writeAscii(write.lineage());
        }
        BrokerRowsCodec.write(write.rows(), body);
        if (command.previous() != null) {
            BrokerRowsCodec.write(command.previous(), body);
        }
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
        boolean observing = isLevelFive && body.readVarint("observing", 0, 1) == 1;
        String lineage = isLevelFive
                ? body.readAscii("lineageLength", observing || hasPrevious ? 0 : 1, Claim.LINEAGE_LENGTH_MAX)
                : "";
        BrokerRows rows = BrokerRowsCodec.read(body);
        BrokerRows previous = hasPrevious ? BrokerRowsCodec.read(body) : null;
        try {
            return new WriteBrokerOffsets(
                    timeMillis,
                    new BrokerWrite(token, sequence, seen, logPosition, mark, skipped, rows, lineage, observing),
                    previous);
        } catch (IllegalArgumentException e) {
            throw body.corruption("write", e);
        }
    }
}
