package io.tidemark.server.http;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a node is live, and whether it is ready: would answer a linearizable read now.
 *
 * <p>It finds that out by having one answered each second. Nothing that a node has heard can stand for it: a follower that
 * is cut off goes on knowing its leader for a while, and a leader its followers. A read that was let through counts for
 * {@value #PASSED_SECONDS} s, so an election, in which clients wait too and hear no error, leaves the node ready. Whoever
 * asks is answered from what is known, and waits for nothing. Any thread.
 */
public final class NodeHealth {

    private static final Logger LOG = LoggerFactory.getLogger(NodeHealth.class);

    static final int PASSED_SECONDS = 3;

    /** No matter whether it exists. */
    private static final OffsetQuery QUESTION =
            new OffsetQuery(List.of(PositionKey.of("", "tidemark", "readiness", 0)), ReadConsistency.LINEARIZABLE);

    private final OffsetStore store;
    private final LongSupplier nanoTime;
    private final AtomicBoolean asking = new AtomicBoolean();

    /** The last read that was let through, by when it was asked; null before. */
    private volatile @Nullable Long passedNanos;

    /** Why the last read was refused, or "". */
    private volatile String refusal = "no linearizable read has completed yet";

    /** Why the process is broken, or "". */
    private volatile String broken = "";

    private volatile boolean stopping;

    public NodeHealth(OffsetStore store) {
        this(store, System::nanoTime);
    }

    NodeHealth(OffsetStore store, LongSupplier nanoTime) {
        this.store = store;
        this.nanoTime = nanoTime;
    }

    /** Checks readiness every second until the timer is shut down. The checks never block. */
    public void start(ScheduledExecutorService timer) {
        var unused = timer.scheduleWithFixedDelay(this::look, 0, 1, TimeUnit.SECONDS);
    }

    /** The process cannot heal by itself, and is about to end. */
    public void broke(String why) {
        broken = why;
    }

    /** The node takes no more clients, whatever its store still answers. */
    public void stopping() {
        stopping = true;
    }

    /** Why the process is broken, or "" while it is not. */
    String whyNotLive() {
        return broken;
    }

    public boolean isReady() {
        return whyNotReady().isEmpty();
    }

    /** Why a linearizable read would not be answered now, or "" when it would. */
    String whyNotReady() {
        if (!broken.isEmpty()) {
            return broken;
        }
        if (stopping) {
            return "the node is stopping";
        }
        Long passed = passedNanos;
        if (passed != null && nanoTime.getAsLong() - passed <= TimeUnit.SECONDS.toNanos(PASSED_SECONDS)) {
            return "";
        }
        String why = refusal;
        return why.isEmpty() ? "no linearizable read has completed in the last " + PASSED_SECONDS + " s" : why;
    }

    /** Asks, unless the question before is still open. */
    void look() {
        if (!asking.compareAndSet(false, true)) {
            return;
        }
        long asked = nanoTime.getAsLong();
        try {
            store.query(QUESTION, new QueryListener() {
                @Override
                public void answered(long revision, long[] offsets) {
                    passedNanos = asked;
                    refusal = "";
                    asking.set(false);
                }

                @Override
                public void failed(StoreFailure failure) {
                    refusal = failure.remark();
                    asking.set(false);
                }
            });
        } catch (RuntimeException e) {
            LOG.error("the readiness check failed to query the store; it will run again", e);
            refusal = "internal error, see the node's log";
            asking.set(false);
        }
    }
}
