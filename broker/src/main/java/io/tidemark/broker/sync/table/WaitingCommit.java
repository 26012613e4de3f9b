package io.tidemark.broker.sync.table;

import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** A commit whose sender waits for the response. It succeeds only through {@link #decide}, and only its first result counts. Thread-safe. */
public final class WaitingCommit {
    /** The queue id of a commit to a static topic, which RocketMQ stores under another queue id and offset than those of the request. */
    public static final int ANY_QUEUE = -1;

    /** Begins the remark of a commit that is as safe as on a stock broker. */
    public static final String ONLY_IN_BROKER = "the broker has the offset, but it is not durable in Tidemark: ";

    private static final String REPLACED = "Tidemark does not have the offset: a reset, a delete or another change has"
            + " replaced it; query the group's offset, and continue from there";

    public final String row;
    public final int queueId;
    public final long offset;

    final long deadlineNanos;

    /** Whether anything but a commit may have changed the broker's row since this commit arrived. */
    private final BooleanSupplier isOverruled;

    private final DurabilityListener listener;
    private final AtomicBoolean done = new AtomicBoolean();

    WaitingCommit(
            String row,
            int queueId,
            long offset,
            long deadlineNanos,
            BooleanSupplier isOverruled,
            DurabilityListener listener) {
        this.row = row;
        this.queueId = queueId;
        this.offset = offset;
        this.deadlineNanos = deadlineNanos;
        this.isOverruled = isOverruled;
        this.listener = listener;
    }

    /**
     * Succeeds if Tidemark has this commit's offset or a later commit's, and fails otherwise. Later commits can arrive with pulls, which
     * the plug-in does not see. So any other offset in the broker's table counts as one, unless the row was overruled.
     *
     * @param stored the row's offsets that Tidemark has acknowledged, by queue id
     * @param own the row's offsets in the broker's table, read after this commit
     * @param cause returns why Tidemark lacks the broker's offset of a queue, with the remedy
     */
    public void decide(Map<Integer, Long> stored, Map<Integer, Long> own, IntFunction<String> cause) {
        for (int id : queueId == ANY_QUEUE ? own.keySet() : Collections.singleton(queueId)) {
            Long inTidemark = stored.get(id);
            if (id == queueId && inTidemark != null && inTidemark == offset) {
                continue;
            }
            Long inBroker = own.get(id);
            if (inBroker == null || isOverruled.getAsBoolean()) {
                reject(REPLACED);
                return;
            }
            if (!inBroker.equals(inTidemark)) {
                fail(cause.apply(id));
                return;
            }
        }
        if (done.compareAndSet(false, true)) {
            listener.durable();
        }
    }

    /** Fails a commit that is in the broker's table. */
    public void fail(String cause) {
        reject(ONLY_IN_BROKER + cause);
    }

    private void reject(String remark) {
        if (done.compareAndSet(false, true)) {
            listener.notDurable(remark);
        }
    }

    public boolean isDone() {
        return done.get();
    }
}
