package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * Writes a broker's positions on behalf of its master; see {@link OffsetEditor#write}.
 *
 * @param previous if the write is an admin tool's change at the broker, the broker's offsets just before that change;
 *     otherwise null. Only the history reads them
 */
public record WriteBrokerOffsets(
        long timeMillis, BrokerWrite write, @Nullable BrokerRows previous) implements BrokerCommand {

    /** @throws IllegalArgumentException if the previous offsets are those of another broker */
    public WriteBrokerOffsets {
        Command.requireTime(timeMillis);
        if (previous != null && !previous.broker().equals(write.rows().broker())) {
            throw new IllegalArgumentException("the previous offsets are of broker '" + previous.broker()
                    + "', expected '" + write.rows().broker() + "'");
        }
    }

    /** Creates a write of ordinary commits. */
    public WriteBrokerOffsets(long timeMillis, BrokerWrite write) {
        this(timeMillis, write, null);
    }

    @Override
    public WriteBrokerOffsets at(long otherMillis) {
        return new WriteBrokerOffsets(otherMillis, write, previous);
    }

    @Override
    public String broker() {
        return rows().broker();
    }

    @Override
    public BrokerRows rows() {
        return write.rows();
    }

    /** Returns the lowest {@link FormatLevel} that can store this write, which decides its type in the log. */
    int formatLevel() {
        return previous == null ? write.formatLevel() : FormatLevel.LINEAGE;
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        Claim current = table.claim(broker());
        if (current == null || current.token() != write.token()) {
            return Rejection.fenced(broker(), "token=" + write.token() + " is not the current token", current);
        }
        return write.sequence() <= current.sequence()
                ? Rejection.fenced(
                        broker(), "sequence=" + write.sequence() + " is not above that of the last write", current)
                : null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) == null) {
            editor.write(write, timeMillis);
        }
    }

    boolean isLevelFive() {
        return formatLevel() == FormatLevel.LINEAGE;
    }

    /**
     * Writes these fields.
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
    @Override
    public void writeBody(ByteWriter body) {
        body.varint(write.token());
        body.varint(write.sequence());
        body.varint(write.seen());
        body.varint(write.logPosition());
        body.varint(write.hasMark() ? 1 : 0);
        if (write.hasMark()) {
            body.varint(write.mark());
            body.varint(write.skipped());
        }
        if (isLevelFive()) {
            body.varint(write.observing() ? 1 : 0);
            body.text(write.lineage());
        }
        BrokerRowsCodec.write(write.rows(), body);
        if (previous() != null) {
            BrokerRowsCodec.write(previous(), body);
        }
    }

    static WriteBrokerOffsets readBody(long timeMillis, EntryReader body, boolean isLevelFive, boolean hasPrevious) {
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
        return new WriteBrokerOffsets(
                timeMillis,
                new BrokerWrite(token, sequence, seen, logPosition, mark, skipped, rows, lineage, observing),
                previous);
    }
}
