package io.tidemark.server;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.table.OffsetView;
import io.tidemark.table.TableSummary;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises old data to the newest format level before the node serves it, so that no request needs to check the level.
 * Every supported release reads that level. Runs on the node's main thread, which may block.
 *
 * <p>Any node may propose the raise, because a rolling upgrade replaces the leader last.
 */
final class FormatRaise {

    private static final Logger LOG = LoggerFactory.getLogger(FormatRaise.class);

    /** Delay before the next attempt, in ms. Each request itself waits for a leader. */
    private static final long PAUSE_MILLIS = 20;

    private final OffsetStore store;
    private final CompletableFuture<?> ending;

    /** Why the last request failed; null until one has. */
    private volatile @Nullable StoreFailure failure;

    /** @param ending completes when the node must shut down, which ends any wait */
    FormatRaise(OffsetStore store, CompletableFuture<?> ending) {
        this.store = store;
        this.ending = ending;
    }

    /** Waits until this node's table has the newest level. Returns false if the node began to shut down first. */
    boolean await() throws InterruptedException {
        while (!isRaised()) {
            if (ending.isDone()) {
                return false;
            }
            // The rest of the log may hold a raise already.
            if (succeeds(catchUp()) && !isRaised() && succeeds(raise())) {
                LOG.info("raised the cluster's format level to {}", FormatLevel.NEWEST);
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return true;
    }

    boolean isRaised() {
        return store.status().table().formatLevel() == FormatLevel.NEWEST;
    }

    /** Returns the failure that clients get until the level is raised. Thread-safe. */
    StoreFailure whyNotYet() {
        StoreFailure last = failure;
        return new StoreFailure(
                FailureKind.UNAVAILABLE,
                "the node is raising its data to format level " + FormatLevel.NEWEST
                        + (last == null ? "" : ": " + last.remark()));
    }

    private CompletableFuture<Boolean> catchUp() {
        Outcome outcome = new Outcome();
        store.read(OffsetView::summary, outcome);
        return outcome.succeeded;
    }

    private CompletableFuture<Boolean> raise() {
        Outcome outcome = new Outcome();
        store.change(TableChange.raiseFormatLevel(FormatLevel.NEWEST), outcome);
        return outcome.succeeded;
    }

    private boolean succeeds(CompletableFuture<Boolean> request) {
        Object unused = CompletableFuture.anyOf(request, ending).join();
        return request.getNow(false);
    }

    private final class Outcome implements ReadListener<TableSummary>, ChangeListener {
        private final CompletableFuture<Boolean> succeeded = new CompletableFuture<>();

        @Override
        public void completed(long revision, TableSummary table) {
            succeeded.complete(true);
        }

        @Override
        public void changed(long revision, int positions) {
            succeeded.complete(true);
        }

        @Override
        public void failed(StoreFailure why) {
            failure = why;
            succeeded.complete(false);
        }
    }
}
