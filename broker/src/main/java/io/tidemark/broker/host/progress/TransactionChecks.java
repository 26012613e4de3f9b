package io.tidemark.broker.host.progress;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.OwnService;

/**
 * The broker's checks of transactions. The cursor has the offsets of the next half message and of the next op record, which says that
 * a half message was committed or rolled back. A check stores the half message again and leaves the old one without a record, so an
 * old cursor checks and commits it again.
 *
 * <p>So does an op offset that is ahead of its half offset. The broker commits the half offset first, which gives the order of the
 * reads and writes here. Its first check comes a whole {@code transactionCheckInterval} after its start, so it need not wait.
 */
public final class TransactionChecks implements OwnService {
    private static final String GROUP = "CID_RMQ_SYS_TRANS";

    private final SystemOffset half;
    private final SystemOffset op;

    public TransactionChecks(BrokerOffsets offsets, MessageLog log) {
        this.half = new SystemOffset(offsets, log, "RMQ_SYS_TRANS_HALF_TOPIC", GROUP, 0);
        this.op = new SystemOffset(offsets, log, "RMQ_SYS_TRANS_OP_HALF_TOPIC", GROUP, 0);
    }

    @Override
    public String name() {
        return "half";
    }

    @Override
    public Cursor cursor() {
        long nextOp = Math.max(0, op.get());
        return cursor(half.get(), nextOp);
    }

    @Override
    public Cursor resumeAt(Cursor stored, long checkpoint) {
        return cursor(half.resumeAt(stored.first, checkpoint), op.resumeAt(stored.second, checkpoint));
    }

    private static Cursor cursor(long nextHalf, long nextOp) {
        return nextHalf <= 0 || nextOp < 0 ? Cursor.START : new Cursor(nextHalf, nextOp);
    }

    /** An absent offset stands for the queue's oldest message, which 0 may no longer be. */
    @Override
    public void advance(Cursor cursor) {
        if (cursor.first > 0) {
            half.raiseTo(cursor.first);
        }
        if (cursor.second > 0) {
            op.raiseTo(cursor.second);
        }
    }
}
