package io.tidemark.raft.node;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReplicatorGroupImpl;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.ReplicatorOptions;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.LogManager.NewLogCallback;
import com.alipay.sofa.jraft.util.internal.Updaters;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The log as a leader's replicators see it. No call reads the disk. Thread-safe.
 *
 * <p>A replicator holds its lock while it reads the log. Heartbeats, votes and linearizable reads wait for that lock, some with the
 * node's lock held, so one follower that is served from the disk would stop the group. Here an entry that is only on the disk looks
 * as if it had not been appended yet. The replicator then waits for it, and another thread reads a batch and continues the replicator.
 *
 * <p>Only that thread sees the batch, so it reaches only the replicator that asked. A replicator ends with its term, in which the
 * leader replaces no entry.
 */
final class FollowerLog {

    /** Copying a batch takes the replicator's lock only briefly, and its request needs none of G1's humongous regions. */
    static final int BATCH_BYTES = 256 * 1024;

    private static final int BATCH_ENTRIES_MAX = 1024;

    /** Makes a replicator ask again whenever it lacks entries. Otherwise it would keep waiting at the log's end after it has gone back. */
    private static final long NO_WAIT_ID = -1;

    private static final long LOG_END = 0;

    /** The batch that this thread has read, while it continues a replicator. */
    private static final ThreadLocal<@Nullable Batch> OFFERED = new ThreadLocal<>();

    private final LogManager log;
    private final LongUnaryOperator termIfOnlyOnDisk;
    private final Executor reads;
    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();

    /** A replicator waits for the batch that begins at an index, or at the {@link #LOG_END}. */
    private record Wait(Object replicator, long index) {}

    private record Batch(long firstIndex, List<LogEntry> entries) {}

    private FollowerLog(LogManager log, LongUnaryOperator termIfOnlyOnDisk, Executor reads) {
        this.log = log;
        this.termIfOnlyOnDisk = termIfOnlyOnDisk;
        this.reads = reads;
    }

    /** Gives this view to all future replicators of a node that has started. JRaft has no option for that, so this uses reflection. */
    static void install(Node node, LongUnaryOperator termIfOnlyOnDisk, Executor reads) {
        ReplicatorGroup group = Updaters.<NodeImpl, ReplicatorGroup>newReferenceFieldUpdater(
                        NodeImpl.class, "replicatorGroup")
                .get((NodeImpl) node);
        ReplicatorOptions options = Updaters.<ReplicatorGroupImpl, ReplicatorOptions>newReferenceFieldUpdater(
                        ReplicatorGroupImpl.class, "commonOptions")
                .get((ReplicatorGroupImpl) group);
        options.setLogManager(of(options.getLogManager(), termIfOnlyOnDisk, reads));
    }

    /**
     * Returns the view of a log.
     *
     * @param termIfOnlyOnDisk returns the term of an entry that is stored but not in memory, and 0 for any other index
     * @param reads needs a thread for each follower, so that none waits for another's read
     */
    static LogManager of(LogManager log, LongUnaryOperator termIfOnlyOnDisk, Executor reads) {
        FollowerLog view = new FollowerLog(log, termIfOnlyOnDisk, reads);
        return (LogManager) Proxy.newProxyInstance(
                LogManager.class.getClassLoader(),
                new Class<?>[] {LogManager.class},
                (proxy, method, arguments) -> view.call(method, arguments));
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
        try {
            return switch (method.getName()) {
                case "getEntry" -> entry((Long) arguments[0]);
                case "getTerm" -> term((Long) arguments[0]);
                case "wait" -> await((Long) arguments[0], (NewLogCallback) arguments[1], arguments[2]);
                default -> method.invoke(log, arguments);
            };
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private @Nullable LogEntry entry(long index) {
        Batch batch = OFFERED.get();
        if (batch != null && index >= batch.firstIndex && index - batch.firstIndex < batch.entries.size()) {
            return batch.entries.get((int) (index - batch.firstIndex));
        }
        return isOnlyOnDisk(index) ? null : log.getEntry(index);
    }

    private long term(long index) {
        long term = termIfOnlyOnDisk.applyAsLong(index);
        return term != 0 && index >= log.getFirstLogIndex() ? term : log.getTerm(index);
    }

    private long await(long lastIndex, NewLogCallback callback, Object replicator) {
        long next = lastIndex + 1;
        if (!isOnlyOnDisk(next)) {
            Wait wait = new Wait(replicator, LOG_END);
            if (waits.add(wait)) {
                log.wait(lastIndex, (same, error) -> waits.remove(wait) && callback.onNewLog(same, error), replicator);
            }
            return NO_WAIT_ID;
        }
        // A replicator that has gone back has had a failure, and asks again after a probe. Reading on would never end
        // for a dead follower.
        Batch batch = OFFERED.get();
        boolean wentBack = batch != null && next <= batch.firstIndex;
        Wait wait = new Wait(replicator, next);
        if (!wentBack && waits.add(wait)) {
            reads.execute(() -> serve(wait, callback));
        }
        return NO_WAIT_ID;
    }

    private void serve(Wait wait, NewLogCallback callback) {
        Batch batch;
        try {
            batch = read(wait.index);
        } finally {
            waits.remove(wait);
        }
        OFFERED.set(batch);
        try {
            callback.onNewLog(wait.replicator, 0);
        } finally {
            OFFERED.remove();
        }
    }

    private Batch read(long firstIndex) {
        List<LogEntry> entries = new ArrayList<>();
        long bytes = 0;
        while (bytes < BATCH_BYTES && entries.size() < BATCH_ENTRIES_MAX) {
            LogEntry entry = log.getEntry(firstIndex + entries.size());
            if (entry == null) {
                break;
            }
            entries.add(entry);
            bytes += entry.getData() == null ? 0 : entry.getData().remaining();
        }
        return new Batch(firstIndex, entries);
    }

    private boolean isOnlyOnDisk(long index) {
        return termIfOnlyOnDisk.applyAsLong(index) != 0;
    }
}
