package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.wire.Tidemark;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The plug-in's work while the broker has one {@code Role}. The thread {@code tidemark-sync} calls {@link #step} until the
 * term ends, and then {@link #finish}. The other methods are thread-safe.
 */
public abstract class Term {
    /** The pause of a thread that has no work. A request that waits for the thread wakes it sooner. */
    public static final long IDLE_MILLIS = 100;

    public final Status status;
    public final ServedOffsets served;
    protected final Context context;
    protected final Tidemark tidemark;

    protected Term(Context context, Status status) {
        this.context = context;
        this.status = status;
        this.tidemark = context.connect();
        this.served = new ServedOffsets(context.store);
    }

    /** Does the next piece of work, which may wait for Tidemark. Returns how long to pause afterwards, in milliseconds. */
    public abstract long step();

    /** Like {@link #step}, for the thread {@code tidemark-standby}. */
    public abstract long follow();

    /** Returns the standby that the next term starts from, if there is one. */
    public abstract @Nullable Standby standby();

    /** Rehearses this broker's next promotion or restart. Compares the whole table. */
    public abstract void rehearse(Rehearsal rehearsal);

    /** Ends the term, and makes a {@link #step} that is waiting for Tidemark return. */
    public void abort() {
        tidemark.close();
    }

    /** Releases the term's resources, after it has tried to {@code flush} the remaining changes. */
    public void finish(boolean flush) {
        tidemark.close();
    }

    /** Reports that the broker is stopping, and whether it has begun to serve offsets. */
    public void stopping(boolean serves) {}

    /** Reports that requests no longer wait for Tidemark's offsets. */
    public void timedOut() {}

    /** Advances a master's mark. */
    public void advanceMark() {}

    public boolean followsEndedPolls() {
        return false;
    }

    /** Returns the broker's own progress as far as a master has taken it from Tidemark. */
    public OwnProgress taken() {
        return OwnProgress.NONE;
    }

    /** Reports that the broker is about to save its table. */
    public void saving() {}

    /**
     * Returns the work that a query must wait for, or null. The work returns whether it has started, and runs its argument when it
     * is done.
     */
    public @Nullable Predicate<Runnable> workBefore(String row, int queueId) {
        return null;
    }

    /** Reports that a consumer asks for its offset, and counts what it gains. */
    public void starting(String row, int queueId) {
        context.store.avoided.started(row, queueId);
    }

    /** Prepares a row for a POP request, which reads its offsets from the broker's table. */
    public void beforePop(String row) {}

    /** Prepares the table for a commit or reset that a client is about to make in a row. */
    public void beforeChange(String row) {}

    /** Reports a client's commit. */
    public void committed(String row, int queueId) {
        served.remove(row, queueId);
    }

    /** Reports a reset of a row. */
    public void reset(String row) {}

    /** Records a reset or delete in the stamps of some buckets. */
    public void renewStamps(IntPredicate buckets) {
        context.store.mark.renewOnSlave(buckets);
    }

    public void deletedTopic(String topic) {
        context.inbox.deletedTopics.add(topic);
    }
}
