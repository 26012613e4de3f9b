package io.tidemark.raft.snapshot;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.util.Utils;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.SnapshotListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.apply.TableSnapshots;
import io.tidemark.raft.identity.EstablishedIdentity;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.StartFault;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.LateFileWatch;
import io.tidemark.raft.storage.OffsetSnapshotStore;
import io.tidemark.raft.storage.OpenSnapshots;
import io.tidemark.raft.storage.SnapshotBallast;
import io.tidemark.raft.storage.SnapshotPublisher;
import io.tidemark.raft.storage.SnapshotSchedule;
import io.tidemark.raft.storage.SnapshotScheduler;
import io.tidemark.raft.storage.SnapshotTables;
import io.tidemark.raft.storage.TidemarkServiceFactory;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's snapshots: taken on a schedule, saved and loaded for the state machine, and published. */
public final class NodeSnapshots implements TableSnapshots, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeSnapshots.class);

    /**
     * How long a graceful shutdown waits for its final snapshot. Without it, the next start replays more of the log.
     */
    private static final Duration LAST_SNAPSHOT_TIMEOUT = Duration.ofSeconds(10);

    /** The timeout of a requested snapshot. */
    private static final Duration REQUESTED_SNAPSHOT_TIMEOUT = Duration.ofSeconds(30);

    /** The maximum number of waiting snapshot requests. */
    private static final int REQUESTS_MAX = 4;

    private final OffsetTable table;
    private final Semaphore permits = new Semaphore(REQUESTS_MAX);
    private final StartFault startFault;
    private final TidemarkServiceFactory serviceFactory;
    private final OffsetSnapshotStore store;
    private final NodeTable current;
    private final LateFileWatch lateFile;
    private final SnapshotPublisher publisher;
    private final SnapshotScheduler scheduler;
    private final SnapshotCopies copies;
    private final ReplayLog replayLog = new ReplayLog();

    /** Serves snapshot requests, one at a time. */
    private final ExecutorService requests;

    public NodeSnapshots(
            StoreSettings settings,
            EstablishedIdentity identity,
            DataDirectory directory,
            SnapshotTables loader,
            OffsetTable table,
            Node node,
            Troubles troubles,
            StoreObserver observer,
            StartFault startFault,
            BiConsumer<TableSummary, Runnable> saveHistory,
            Consumer<RuntimeException> onCorruptLog) {
        this.table = table;
        this.startFault = startFault;
        SnapshotBallast ballast = new SnapshotBallast(directory);
        this.serviceFactory =
                new TidemarkServiceFactory(directory, ballast, startFault, observer::logged, onCorruptLog);
        SnapshotOrigin origin = new SnapshotOrigin(identity.clusterId(), identity.nodeId());
        this.store = new OffsetSnapshotStore(origin, loader, ballast, serviceFactory::recordLogEnd);
        this.current = new NodeTable(table, node, origin, serviceFactory, saveHistory);
        this.lateFile = new LateFileWatch(settings.snapshotInterval(), directory.publishedFile(), troubles);
        this.publisher = new SnapshotPublisher(directory, current, this::fileIsCurrent, troubles);
        this.copies = new SnapshotCopies(new OpenSnapshots(directory));
        this.requests = Threads.pool("snapshot-requests", 1);
        this.scheduler = new SnapshotScheduler(
                new SnapshotSchedule(
                        settings.snapshotInterval(), settings.snapshotReserveBytes(), settings.logBytesMax()),
                directory,
                current,
                node::snapshot,
                serviceFactory.followerReads(),
                ballast,
                publisher,
                troubles);
    }

    private void fileIsCurrent() {
        lateFile.fileIsCurrent();
        scheduler.fileIsCurrent();
    }

    /** Returns the reader for clients that copy snapshots. */
    public SnapshotCopies copies() {
        return copies;
    }

    /** Returns the factory for the node's Raft storage. */
    public TidemarkServiceFactory serviceFactory() {
        return serviceFactory;
    }

    /** Call once the Raft node has started. */
    public void start(ScheduledExecutorService timer) {
        current.started();
        replayLog.watch(current);
        publisher.publishSoon();
        lateFile.start(timer);
        scheduler.start();
    }

    public StoreFigures.Snapshots figures() {
        SnapshotScheduler.Figures figures = scheduler.figures();
        return new StoreFigures.Snapshots(
                figures.index(),
                figures.bytes(),
                figures.took(),
                figures.age(),
                figures.failures(),
                figures.freeBytes());
    }

    @Override
    public void save(OffsetTable table, SnapshotWriter writer, Closure done) {
        FrozenOffsets frozen;
        try {
            frozen = table.freeze();
        } catch (RuntimeException e) {
            LOG.error("cannot freeze the table for a snapshot", e);
            done.run(new Status(RaftError.EINTERNAL, "the table could not be frozen: %s", e));
            return;
        }
        current.snapshotted();
        store.save(frozen, writer, done);
    }

    @Override
    public boolean load(OffsetTable table, SnapshotReader reader) {
        try {
            table.replaceWith(store.load(reader).table());
            SnapshotMeta meta = reader.load();
            current.loaded(meta.getLastIncludedIndex());
            serviceFactory.configurations().snapshotLoaded(meta.getLastIncludedIndex(), configuration(meta));
            publisher.publishSoon();
            return true;
        } catch (DamagedStorageException e) {
            LOG.error("{}", e.getMessage(), e);
            startFault.report(e);
            return false;
        } catch (RuntimeException e) {
            // An exception would leave JRaft waiting for this snapshot forever.
            LOG.error("cannot load the snapshot in {}", reader.getPath(), e);
            return false;
        } finally {
            // An open reader keeps JRaft from deleting the snapshot.
            Utils.closeQuietly(reader);
        }
    }

    private static Configuration configuration(SnapshotMeta meta) {
        Configuration configuration = new Configuration();
        for (String peer : meta.getPeersList()) {
            configuration.addPeer(PeerId.parsePeer(peer));
        }
        for (String learner : meta.getLearnersList()) {
            configuration.addLearner(PeerId.parsePeer(learner));
        }
        for (String old : meta.getOldPeersList()) {
            configuration.addPeer(PeerId.parsePeer(old));
        }
        return configuration;
    }

    /** Saves and publishes all writes applied so far, in the background. One snapshot can serve several requests. */
    public void save(SnapshotListener listener) {
        request(true, listener);
    }

    /** Like {@link #save(SnapshotListener)}, but does not depend on the published file. */
    public void saveForCopy(SnapshotListener listener) {
        request(false, listener);
    }

    private void request(boolean publishes, SnapshotListener listener) {
        if (!permits.tryAcquire()) {
            listener.failed(new StoreFailure(
                    FailureKind.BUSY, REQUESTS_MAX + " snapshot requests are already waiting; try again"));
            return;
        }
        long wanted = table.summary().index();
        try {
            requests.execute(() -> {
                try {
                    save(wanted, publishes, listener);
                } finally {
                    permits.release();
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("snapshot request rejected: the node is stopping", e);
            permits.release();
            listener.failed(stopping());
        }
    }

    private void save(long wanted, boolean publishes, SnapshotListener listener) {
        if (requests.isShutdown()) {
            listener.failed(stopping());
            return;
        }
        long saved;
        try {
            saved = scheduler.saveRequested(wanted, REQUESTED_SNAPSHOT_TIMEOUT);
            if (publishes) {
                publisher.publishNow(REQUESTED_SNAPSHOT_TIMEOUT);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("a requested snapshot failed", e);
            listener.failed(new StoreFailure(FailureKind.REFUSED, "the snapshot request failed: " + e.getMessage()));
            return;
        } catch (InterruptedException e) {
            LOG.debug("a requested snapshot was interrupted", e);
            listener.failed(stopping());
            return;
        }
        listener.saved(saved);
    }

    private static StoreFailure stopping() {
        return new StoreFailure(FailureKind.UNAVAILABLE, "this node is stopping, no snapshot was taken");
    }

    /** Takes a final snapshot and stops the schedule. Call before the Raft node shuts down. */
    public void saveLast() {
        try {
            if (!scheduler.saveNow(LAST_SNAPSHOT_TIMEOUT)) {
                LOG.warn("the final snapshot was not taken; the next start replays the log from the previous"
                        + " snapshot");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        scheduler.close();
    }

    @Override
    public void close() {
        requests.shutdownNow().forEach(Runnable::run); // each task fails its request with "this node is stopping"
        scheduler.close();
        replayLog.close();
        lateFile.close();
        store.close();
        copies.close();
        publisher.close();
    }
}
