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
    /*
     * WRITE_BROKER_OFFSETS is one atomic log entry. It is fenced unless token is the current token and sequence is greater than the
     * claim's. Sequence numbers may have gaps. A write may have no rows.
     *
     * 1. Unseen changes with a revision up to seen are dropped.
     * 2. The rows are applied, and each written position is released if it was held. A position or row that still has an unseen change is
     *    left unchanged, so a write in flight cannot undo a reset or revive a delete. A replace row is left unchanged as a whole if any of
     *    its positions has an unseen change. A write that is behind leaves all rows unchanged.
     * 3. With mark, the claim takes mark, skipped (0 if absent) and logPosition, and markEpoch becomes its epoch. Without mark, or if the
     *    write is behind, logPosition can only rise and the other three stay.
     *
     * A write is behind if seen is below the revision of an overflow. It is also behind if seen is not below the write's own revision, as
     * can happen after a restore. In that case, step 1 drops nothing.
     *
     * A write that leaves rows unchanged in step 2 still succeeds. The plug-in therefore sends confirm=true while a synchronous commit
     * waits. The response has confirmed=true if the node has applied the write, the write was not behind, and the claim has no unseen
     * change left. Without confirmed, which a node of 0.8.0 never sends, the plug-in reads the unseen changes, and reads back each row
     * that they touch.
     *
     * ADVANCE_BROKER_OFFSETS carries the commits that a slave receives while its master is down. It is fenced unless token and sequence
     * both equal the claim's, which shows that the master has not written since the slave read the claim. It creates positions and moves
     * them forward. It ignores smaller offsets, held positions, replace, and rows with an unseen delete or clone. It does not change the
     * claim's fields.
     *
     * To release a reset that a consumer has taken from it, the slave first sends WRITE_BROKER_OFFSETS with the claim's token, its next
     * sequence, seen=0 and the reset's offset. That write is fenced if the master has returned, and leaves an unseen change alone. The
     * broker counts as attached for 10 s after it.
     *
     * With mayWait=true, a small write may wait up to 5 ms, or 20 ms at a large site, to be replicated together with those of other
     * brokers. A response has follower=true if the node is not the leader; writes cost less at the leader.
     *
     * Layout of type 10, and of AdvanceBrokerOffsets:
     *
     * WriteBrokerOffsets has token, sequence, seen, logPosition and hasMark (0 or 1), then mark and skipped if hasMark is 1, and then the
     * rows of BrokerRowsCodec. AdvanceBrokerOffsets has token, sequence and the rows.
     *
     * WriteBrokerOffsets of level 5 has the body of WriteBrokerOffsets, with two more fields before the rows. A write that has no lineage
     * and is not observing has type 10 at every level.
     *
     *     observing                    0 or 1
     *     lineageLength, lineage       up to 1,024 printable characters; empty only if observing is 1
     *
     * WriteBrokerOffsets of an admin tool has that body, in which the lineage may always be empty, followed by a second list of rows of
     * the same broker: the previous offsets. Only the history reads them. Nodes wrap the command in an Authored of kind RESET, CLONE,
     * DELETE or REWIND.
     */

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
