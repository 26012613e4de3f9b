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
 * Tracks a node's liveness and readiness. A node is ready if it completed a linearizable read in the last
 * {@value #PASSED_SECONDS} s.
 *
 * <p>The node issues one such read per second. Cached Raft state is no substitute: a partitioned follower still knows
 * its leader for a while, and a partitioned leader its followers. The grace period keeps the node ready through an
 * election, during which clients also wait instead of getting errors. Health queries use cached values and never block.
 * Thread-safe.
 */
public final class NodeHealth {

    private static final Logger LOG = LoggerFactory.getLogger(NodeHealth.class);

    static final int PASSED_SECONDS = 3;

    /** The probe read. The position does not need to exist. */
    private static final OffsetQuery QUESTION =
            new OffsetQuery(List.of(PositionKey.of("", "tidemark", "readiness", 0)), ReadConsistency.LINEARIZABLE);

    private final OffsetStore store;
    private final LongSupplier nanoTime;
    private final AtomicBoolean asking = new AtomicBoolean();

    /** Start time of the last successful read; null before the first. */
    private volatile @Nullable Long passedNanos;

    /** Why the last read failed, or "". */
    private volatile String rejection = "no linearizable read has completed yet";

    /** The unrecoverable fault, or "". */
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

    /** Records an unrecoverable fault; the process is about to exit. */
    public void broke(String why) {
        broken = why;
    }

    /** Marks the node as not ready during shutdown, even if its store still serves reads. */
    public void stopping() {
        stopping = true;
    }

    /** Returns the unrecoverable fault, or "" if the node is live. */
    String whyNotLive() {
        return broken;
    }

    public boolean isReady() {
        return whyNotReady().isEmpty();
    }

    /** Returns why the node is not ready, or "" if it is. */
    public String whyNotReady() {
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
        String why = rejection;
        return why.isEmpty() ? "no linearizable read has completed in the last " + PASSED_SECONDS + " s" : why;
    }

    /** Starts a probe read, unless the previous one is still in flight. */
    void look() {
        if (!asking.compareAndSet(false, true)) {
            return;
        }
        long asked = nanoTime.getAsLong();
        try {
            store.query(QUESTION, new QueryListener() {
                @Override
                public void completed(long revision, long[] offsets) {
                    passedNanos = asked;
                    rejection = "";
                    asking.set(false);
                }

                @Override
                public void failed(StoreFailure failure) {
                    rejection = failure.remark();
                    asking.set(false);
                }
            });
        } catch (RuntimeException e) {
            LOG.error("the readiness check failed to query the store; it will run again", e);
            rejection = "internal error, see the node's log";
            asking.set(false);
        }
    }
}
