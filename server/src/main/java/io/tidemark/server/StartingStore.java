package io.tidemark.server;

import io.tidemark.core.offset.TableSummary;
import io.tidemark.raft.AdminListener;
import io.tidemark.raft.AdminRequest;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.SnapshotListener;
import io.tidemark.raft.SnapshotPartListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.TableListener;
import io.tidemark.raft.start.Troubles;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The store of a node that still loads its data or waits for other founding members: it refuses everything at once, so
 * that clients hear an error instead of "not found" or nothing. The real store takes its place when it is open, at first
 * only for what cannot mislead: its status, administration and stale reads. Any thread.
 */
final class StartingStore implements OffsetStore {

    private static final StoreFailure STARTING =
            new StoreFailure(FailureKind.UNAVAILABLE, "the node is starting; try again or use another node");

    private final String nodeId;
    private final Troubles troubles;
    private volatile OffsetStore current;

    /** Takes commits, changes and linearizable reads. */
    private volatile OffsetStore trusted;

    /** @param troubles what is being waited for */
    StartingStore(String nodeId, Troubles troubles) {
        this.nodeId = nodeId;
        this.troubles = troubles;
        current = new Refusing(nodeId, troubles, () -> STARTING);
        trusted = current;
    }

    /**
     * Serves from {@code opened} from now on, but for what has to wait until the settings are {@link #checked}.
     *
     * @param whyNotChecked with what that is refused
     */
    void opened(OffsetStore opened, Supplier<StoreFailure> whyNotChecked) {
        trusted = new Refusing(nodeId, troubles, whyNotChecked);
        current = opened;
    }

    /** The settings fit what is stored: serves everything from now on. */
    void checked() {
        trusted = current;
    }

    private OffsetStore readBy(ReadConsistency consistency) {
        return consistency == ReadConsistency.STALE ? current : trusted;
    }

    @Override
    public void commit(OffsetCommit commit, CommitListener listener) {
        trusted.commit(commit, listener);
    }

    @Override
    public boolean addsBeyond(OffsetCommit commit, long positions) {
        return trusted.addsBeyond(commit, positions);
    }

    @Override
    public int newPositions(OffsetCommit commit) {
        return trusted.newPositions(commit);
    }

    @Override
    public void change(TableChange change, ChangeListener listener) {
        trusted.change(change, listener);
    }

    @Override
    public void query(OffsetQuery query, QueryListener listener) {
        readBy(query.consistency()).query(query, listener);
    }

    @Override
    public void readAll(ReadConsistency consistency, TableListener listener) {
        readBy(consistency).readAll(consistency, listener);
    }

    @Override
    public void saveSnapshot(SnapshotListener listener) {
        current.saveSnapshot(listener);
    }

    @Override
    public void beginCopy(SnapshotPartListener listener) {
        trusted.beginCopy(listener);
    }

    @Override
    public void continueCopy(long revision, long from, SnapshotPartListener listener) {
        trusted.continueCopy(revision, from, listener);
    }

    @Override
    public StoreStatus status() {
        return current.status();
    }

    @Override
    public StoreFigures figures() {
        return current.figures();
    }

    @Override
    public void administer(AdminRequest request, AdminListener listener) {
        current.administer(request, listener);
    }

    /** What there is before there is a store, or one that is trusted. */
    private record Refusing(String nodeId, Troubles troubles, Supplier<StoreFailure> why) implements OffsetStore {

        @Override
        public void commit(OffsetCommit commit, CommitListener listener) {
            listener.failed(why.get());
        }

        @Override
        public boolean addsBeyond(OffsetCommit commit, long positions) {
            return false; // it is refused for another reason
        }

        @Override
        public int newPositions(OffsetCommit commit) {
            return 0;
        }

        @Override
        public void change(TableChange change, ChangeListener listener) {
            listener.failed(why.get());
        }

        @Override
        public void query(OffsetQuery query, QueryListener listener) {
            listener.failed(why.get());
        }

        @Override
        public void readAll(ReadConsistency consistency, TableListener listener) {
            listener.failed(why.get());
        }

        @Override
        public void saveSnapshot(SnapshotListener listener) {
            listener.failed(why.get());
        }

        @Override
        public void beginCopy(SnapshotPartListener listener) {
            listener.failed(why.get());
        }

        @Override
        public void continueCopy(long revision, long from, SnapshotPartListener listener) {
            listener.failed(why.get());
        }

        @Override
        public StoreStatus status() {
            return new StoreStatus(
                    nodeId,
                    "",
                    StoreStatus.Role.CANDIDATE,
                    "",
                    "",
                    0,
                    TableSummary.EMPTY,
                    List.of(),
                    Stream.concat(Stream.of("the node is starting"), troubles.lines().stream())
                            .toList());
        }

        @Override
        public StoreFigures figures() {
            return StoreFigures.NONE;
        }

        @Override
        public void administer(AdminRequest request, AdminListener listener) {
            listener.failed(why.get());
        }
    }
}
