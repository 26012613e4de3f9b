package io.tidemark.server;

import io.tidemark.history.OffsetHistory;
import io.tidemark.raft.AdminListener;
import io.tidemark.raft.AdminRequest;
import io.tidemark.raft.BootstrapGate;
import io.tidemark.raft.BrokerUpdate;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.FreeCapacity;
import io.tidemark.raft.GroupChanges;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.SnapshotListener;
import io.tidemark.raft.SnapshotPartListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.TableListener;
import io.tidemark.raft.Watch;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.request.NodeStore;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetView;
import io.tidemark.table.TableSummary;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the store while the node loads its data or waits for the other initial members. It rejects every
 * request, so that clients get an error instead of "not found" or a timeout. Once the real store is open, it first
 * receives only what cannot mislead a client: status, administration and stale reads. Thread-safe.
 */
final class StartingStore implements NodeStore {

    /**
     * Delay before a plain commit or a linearizable query is rejected. Clients that retry without a backoff would otherwise
     * take the CPU time that the node needs to load its data.
     */
    static final Duration REJECTION_DELAY = Duration.ofMillis(100);

    private static final StoreFailure STARTING =
            new StoreFailure(FailureKind.UNAVAILABLE, "the node is starting; try again or use another node");

    private final String nodeId;
    private final Troubles troubles;
    private final Executor delayed;
    private final BootstrapGate bootstrap = new BootstrapGate(System::nanoTime);

    private volatile OffsetStore current;

    /** Serves commits, changes and linearizable reads. */
    private volatile OffsetStore trusted;

    private volatile OffsetHistory history = new UnavailableHistory(() -> STARTING);

    /**
     * @param troubles the node's warnings, which say what it is waiting for
     * @param delayed runs a task after {@link #REJECTION_DELAY}
     */
    StartingStore(String nodeId, Troubles troubles, Executor delayed) {
        this.delayed = delayed;
        this.nodeId = nodeId;
        this.troubles = troubles;
        current = new Rejecting(nodeId, troubles, delayed, () -> STARTING);
        trusted = current;
    }

    /**
     * Delegates to {@code opened} from now on, except for requests that must wait until {@link #checked}.
     *
     * @param whyNotChecked the failure that those requests get
     */
    void opened(OffsetStore opened, Supplier<StoreFailure> whyNotChecked) {
        trusted = new Rejecting(nodeId, troubles, delayed, whyNotChecked);
        history = new UnavailableHistory(whyNotChecked);
        current = opened;
    }

    /** Delegates all requests from now on, because the settings match the stored data. */
    void checked(OffsetHistory opened) {
        history = opened;
        trusted = current;
    }

    /** Returns the gate that receives bootstrap requests until the store is open. */
    BootstrapGate bootstrap() {
        return bootstrap;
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
    public @Nullable StoreFailure overload() {
        return trusted.overload();
    }

    @Override
    public Duration writeDelay() {
        return current.writeDelay();
    }

    @Override
    public Duration brokerPause() {
        return current.brokerPause();
    }

    @Override
    public boolean isLeader() {
        return current.isLeader();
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
    public BitSet newPositions(BrokerRows rows) {
        return trusted.newPositions(rows);
    }

    @Override
    public FreeCapacity freeCapacity() {
        return trusted.freeCapacity();
    }

    @Override
    public void readClaim(String broker, ReadListener<Optional<Claim>> listener) {
        trusted.readClaim(broker, listener);
    }

    @Override
    public void readRow(String row, ReadListener<BrokerRows> listener) {
        trusted.readRow(row, listener);
    }

    @Override
    public Watch watch(String broker, long since, Duration wait, ReadListener<BrokerChanges> listener) {
        return trusted.watch(broker, since, wait, listener);
    }

    @Override
    public Watch follow(String broker, long since, Duration wait, ReadListener<BrokerUpdate> listener) {
        return trusted.follow(broker, since, wait, listener);
    }

    @Override
    public Watch watchGroup(String group, long since, Duration wait, ReadListener<GroupChanges> listener) {
        return trusted.watchGroup(group, since, wait, listener);
    }

    @Override
    public <T> void read(Function<OffsetView, T> reader, ReadListener<T> listener) {
        trusted.read(reader, listener);
    }

    @Override
    public OffsetHistory history() {
        return history;
    }

    @Override
    public long nowMillis() {
        return current.nowMillis();
    }

    @Override
    public long operatedMillis(String broker) {
        return current.operatedMillis(broker);
    }

    @Override
    public List<Claim> claims() {
        return current.claims();
    }

    @Override
    public Optional<Claim> claim(String broker) {
        return current.claim(broker);
    }

    @Override
    public boolean isForgotten(String broker) {
        return current.isForgotten(broker);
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
        if (request instanceof AdminRequest.FormCluster && current instanceof Rejecting) {
            bootstrap.request(listener);
        } else {
            current.administer(request, listener);
        }
    }

    /** Rejects all requests; used until the store is open and checked. */
    private record Rejecting(String nodeId, Troubles troubles, Executor delayed, Supplier<StoreFailure> why)
            implements OffsetStore {

        @Override
        public void commit(OffsetCommit commit, CommitListener listener) {
            delayed.execute(() -> listener.failed(why.get()));
        }

        @Override
        public boolean addsBeyond(OffsetCommit commit, long positions) {
            return false; // the commit is rejected anyway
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
            if (query.consistency() == ReadConsistency.STALE) {
                listener.failed(why.get());
            } else {
                delayed.execute(() -> listener.failed(why.get()));
            }
        }

        @Override
        public void readAll(ReadConsistency consistency, TableListener listener) {
            listener.failed(why.get());
        }

        @Override
        public BitSet newPositions(BrokerRows rows) {
            return new BitSet();
        }

        @Override
        public FreeCapacity freeCapacity() {
            return FreeCapacity.UNLIMITED; // the write is rejected anyway
        }

        @Override
        public void readClaim(String broker, ReadListener<Optional<Claim>> listener) {
            listener.failed(why.get());
        }

        @Override
        public void readRow(String row, ReadListener<BrokerRows> listener) {
            listener.failed(why.get());
        }

        @Override
        public Watch watch(String broker, long since, Duration wait, ReadListener<BrokerChanges> listener) {
            listener.failed(why.get());
            return () -> {};
        }

        @Override
        public Watch follow(String broker, long since, Duration wait, ReadListener<BrokerUpdate> listener) {
            listener.failed(why.get());
            return () -> {};
        }

        @Override
        public Watch watchGroup(String group, long since, Duration wait, ReadListener<GroupChanges> listener) {
            listener.failed(why.get());
            return () -> {};
        }

        @Override
        public <T> void read(Function<OffsetView, T> reader, ReadListener<T> listener) {
            listener.failed(why.get());
        }

        @Override
        public List<Claim> claims() {
            return List.of();
        }

        @Override
        public Optional<Claim> claim(String broker) {
            return Optional.empty();
        }

        @Override
        public boolean isForgotten(String broker) {
            return false;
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
