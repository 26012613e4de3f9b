package io.tidemark.server.remoting;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.history.OffsetHistory;
import io.tidemark.raft.AdminListener;
import io.tidemark.raft.AdminRequest;
import io.tidemark.raft.BrokerUpdate;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.FreeCapacity;
import io.tidemark.raft.GroupChanges;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetQuery;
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
import io.tidemark.raft.read.BrokerFeeds;
import io.tidemark.raft.read.GroupFeeds;
import io.tidemark.raft.read.PendingRead;
import io.tidemark.raft.read.SmallRead;
import io.tidemark.raft.read.Watches;
import io.tidemark.server.request.NodeStore;
import io.tidemark.table.Author;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.ChangeObserver;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.Decided;
import io.tidemark.table.command.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A single-node store without replication. It responds on its own thread, as the real one does. */
public final class FakeOffsetStore implements NodeStore, AutoCloseable {

    private final OffsetTable table = OffsetTable.empty(FormatLevel.NEWEST);
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final AtomicInteger asked = new AtomicInteger();
    private final List<AdminRequest> adminRequests = new CopyOnWriteArrayList<>();
    private final List<ReadConsistency> reads = new CopyOnWriteArrayList<>();
    private volatile @Nullable StoreFailure failure;
    private volatile Duration writeDelay = Duration.ZERO;
    private volatile Duration brokerPause = Duration.ZERO;
    private volatile @Nullable RuntimeException exception;
    private volatile @Nullable StoreStatus status;
    private volatile StoreFigures figures = StoreFigures.NONE;
    private volatile byte[] snapshot = new byte[0];
    private volatile String leaderAddress = "127.0.0.1:10911";
    private volatile int partBytes = 1;
    private volatile FreeCapacity capacity = FreeCapacity.UNLIMITED;
    private final GroupFeeds feeds = new GroupFeeds(System::nanoTime);
    private final BrokerFeeds brokerFeeds = new BrokerFeeds(System::nanoTime, 16 << 20);
    private final Watches watches = new Watches(table, 100);
    private volatile OffsetHistory history = new ScriptedHistory();
    private volatile @Nullable Author lastAuthor;
    private long index;

    /** Fails everything from now on, or nothing. */
    public void failWith(@Nullable StoreFailure everything) {
        failure = everything;
    }

    /** Reports this delay of writes and this pause for brokers from now on. */
    public void slowDown(Duration delay, Duration pause) {
        writeDelay = delay;
        brokerPause = pause;
    }

    @Override
    public Duration writeDelay() {
        return writeDelay;
    }

    @Override
    public Duration brokerPause() {
        return brokerPause;
    }

    /** Reports its queue as full while it fails everything as busy. */
    @Override
    public @Nullable StoreFailure overload() {
        StoreFailure everything = failure;
        return everything != null && everything.kind() == FailureKind.BUSY ? everything : null;
    }

    /** Says this of itself and its cluster from now on. */
    public void statusIs(StoreStatus now) {
        status = now;
    }

    /** Reports this client address as the leader's from now on. */
    public void leaderIsAt(String address) {
        leaderAddress = address;
    }

    /** Throws out of every method from now on, or no longer. */
    public void throwing(@Nullable RuntimeException everywhere) {
        exception = everywhere;
    }

    /** Withholds all responses until the returned action runs. */
    public Runnable hold() {
        CountDownLatch held = new CountDownLatch(1);
        thread.execute(() -> {
            try {
                held.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return held::countDown;
    }

    /** Commits and waits until it is done. */
    public void commitAndWait(List<Position> positions) {
        CompletableFuture<Long> done = new CompletableFuture<>();
        commit(new OffsetCommit(positions), new CommitListener() {
            @Override
            public void committed(long revision) {
                done.complete(revision);
            }

            @Override
            public void failed(StoreFailure failure) {
                done.completeExceptionally(new IllegalStateException(failure.remark()));
            }
        });
        long unused = done.join();
    }

    /** Deletes and waits until it is done. */
    public void deleteAndWait(RowSelection rows) {
        changeAndWait(TableChange.delete(rows));
    }

    /** Applies a change and waits until it is done. */
    public void changeAndWait(TableChange change) {
        CompletableFuture<Integer> done = new CompletableFuture<>();
        change(change, new ChangeListener() {
            @Override
            public void changed(long revision, int positions) {
                done.complete(positions);
            }

            @Override
            public void failed(StoreFailure failure) {
                done.completeExceptionally(new IllegalStateException(failure.remark()));
            }
        });
        int unused = done.join();
    }

    /** How many commits, queries and reads came in. */
    public int asked() {
        return asked.get();
    }

    public List<AdminRequest> adminRequests() {
        return adminRequests;
    }

    public List<ReadConsistency> reads() {
        return reads;
    }

    @Override
    public void commit(OffsetCommit commit, CommitListener listener) {
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                listener.failed(why);
                return;
            }
            if (commit.positions().stream().anyMatch(p -> table.<Boolean>read(view -> view.held(p.key())))) {
                listener.failed(new StoreFailure(FailureKind.HELD, "held"));
                return;
            }
            apply(editor -> {
                for (Position position : commit.positions()) {
                    editor.put(position.key().row(), position.key().queueId(), position.offset());
                }
            });
            listener.committed(index);
        });
    }

    /** Applies the next entry, wakes the watches that it concerns, and returns the number of changed positions. */
    private int apply(Consumer<OffsetEditor> entry) {
        index++;
        List<String> watchedGroups = new ArrayList<>();
        int positions = table.apply(index, 1, 1_000, entry, new ChangeObserver() {
            @Override
            public boolean wantsAll() {
                brokerFeeds.beginEntry(index - 1, index);
                return feeds.beginEntry(index - 1, index);
            }

            @Override
            public void rowChanged(String row) {
                brokerFeeds.rowChanged(row);
            }

            @Override
            public void claimChanged(String broker) {
                brokerFeeds.claimChanged(broker);
            }

            @Override
            public void changed(String row, int queueId, long before, long after) {
                String group = before == after ? null : feeds.record(row, queueId, before, after, 1_000);
                if (group != null) {
                    watchedGroups.add(group);
                }
            }
        });
        table.forEachChangedBroker(watches::wake);
        brokerFeeds.forEachChangedBroker(watches::wake);
        watchedGroups.forEach(watches::wake);
        return positions;
    }

    /** Returns the author of the last change, or null if it had none. */
    @Nullable
    public Author lastAuthor() {
        return lastAuthor;
    }

    /** Reads history from this one from now on. */
    public void historyIs(OffsetHistory now) {
        history = now;
    }

    @Override
    public OffsetHistory history() {
        return history;
    }

    @Override
    public boolean addsBeyond(OffsetCommit commit, long positions) {
        return commit.addsBeyond(table, positions);
    }

    @Override
    public int newPositions(OffsetCommit commit) {
        return table.read(commit::addedTo);
    }

    @Override
    public void change(TableChange change, ChangeListener listener) {
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                listener.failed(why);
                return;
            }
            Command command = change.command();
            lastAuthor = command instanceof Authored authored ? authored.author() : null;
            Rejection rejection =
                    command instanceof Decided decided ? table.<@Nullable Rejection>read(decided::rejection) : null;
            int changed = apply(command.at(System.currentTimeMillis())::applyTo);
            if (rejection == null) {
                listener.changed(index, changed);
            } else {
                listener.failed(StoreFailure.of(rejection));
            }
        });
    }

    @Override
    public BitSet newPositions(BrokerRows rows) {
        return table.read(view -> view.newPositions(rows));
    }

    @Override
    public FreeCapacity freeCapacity() {
        return capacity;
    }

    @Override
    public void readClaim(String broker, ReadListener<Optional<Claim>> listener) {
        read(new SmallRead<>(view -> Optional.ofNullable(view.claimOrRemainder(broker)), listener, 0));
    }

    @Override
    public void readRow(String row, ReadListener<BrokerRows> listener) {
        read(new SmallRead<>(view -> view.row(row), listener, 0));
    }

    @Override
    public Watch watch(String broker, long since, Duration wait, ReadListener<BrokerChanges> listener) {
        Watches.Pending<?> watch = watches.ofBroker(broker, since, wait, listener);
        read(watch.firstRead(0));
        return watch;
    }

    @Override
    public Watch follow(String broker, long since, Duration wait, ReadListener<BrokerUpdate> listener) {
        Watches.Pending<?> watch = watches.ofFeed(brokerFeeds, broker, since, wait, listener);
        read(watch.firstRead(0));
        return watch;
    }

    @Override
    public Watch watchGroup(String group, long since, Duration wait, ReadListener<GroupChanges> listener) {
        Watches.Pending<?> watch = watches.ofGroup(feeds, group, since, wait, listener);
        read(watch.firstRead(0));
        return watch;
    }

    @Override
    public <T> void read(Function<OffsetView, T> reader, ReadListener<T> listener) {
        read(new SmallRead<>(reader, listener, 0));
    }

    @Override
    public List<Claim> claims() {
        return table.claims();
    }

    @Override
    public Optional<Claim> claim(String broker) {
        return Optional.ofNullable(table.claim(broker));
    }

    @Override
    public boolean isForgotten(String broker) {
        return table.isForgotten(broker);
    }

    /** Reports this capacity from now on. */
    public void freeCapacityIs(FreeCapacity now) {
        capacity = now;
    }

    private void read(PendingRead read) {
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                read.failed(why);
                return;
            }
            table.read(view -> {
                read.read(view);
                return true;
            });
            read.respond(table);
        });
    }

    @Override
    public void saveSnapshot(SnapshotListener listener) {
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                listener.failed(why);
                return;
            }
            listener.saved(index);
        });
    }

    /** Sets the content of a copy of the table, and the length of its parts. */
    public void snapshotIs(byte[] file, int part) {
        snapshot = file;
        partBytes = part;
    }

    @Override
    public void beginCopy(SnapshotPartListener listener) {
        continueCopy(index, 0, listener);
    }

    @Override
    public void continueCopy(long revision, long from, SnapshotPartListener listener) {
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                listener.failed(why);
                return;
            }
            int begin = (int) from;
            listener.read(
                    revision,
                    snapshot.length,
                    Arrays.copyOfRange(snapshot, begin, Math.min(snapshot.length, begin + partBytes)));
        });
    }

    /** How many positions a reset holds. */
    public long held() {
        return table.held();
    }

    @Override
    public void query(OffsetQuery query, QueryListener listener) {
        reads.add(query.consistency());
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                listener.failed(why);
                return;
            }
            if (query.takeOver()) {
                letGo(query.keys());
            }
            long[] offsets = table.read(
                    view -> query.keys().stream().mapToLong(view::offset).toArray());
            if (query.times()) {
                listener.completed(
                        index,
                        offsets,
                        table.read(view -> query.keys().stream()
                                .mapToLong(view::movedSeconds)
                                .toArray()),
                        table.read(view -> (int) query.keys().stream()
                                .filter(key -> view.resetRevision(key) > 0)
                                .count()));
            } else {
                listener.completed(index, offsets);
            }
        });
    }

    /** An entry of its own only when there is something to let go, as in the real store. */
    private void letGo(List<PositionKey> keys) {
        if (keys.stream().anyMatch(key -> table.<Boolean>read(view -> view.held(key)))) {
            apply(editor -> keys.forEach(key -> editor.release(key.row(), key.queueId())));
        }
    }

    @Override
    public void readAll(ReadConsistency consistency, TableListener listener) {
        reads.add(consistency);
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                listener.failed(why);
                return;
            }
            listener.completed(table.freeze());
        });
    }

    @Override
    public StoreStatus status() {
        StoreStatus told = status;
        if (told != null) {
            return told;
        }
        return new StoreStatus(
                "n1",
                "cluster",
                StoreStatus.Role.LEADER,
                "n1",
                leaderAddress,
                1,
                table.summary(),
                List.of(
                        new StoreStatus.Member("n1", "127.0.0.1:10912", true, leaderAddress),
                        new StoreStatus.Member("n2", "127.0.0.1:10922", false, "")),
                List.of("the disk is nearly full"));
    }

    /** Says this of what it measures from now on. */
    public void figuresAre(StoreFigures now) {
        figures = now;
    }

    @Override
    public StoreFigures figures() {
        return figures;
    }

    @Override
    public void administer(AdminRequest request, AdminListener listener) {
        adminRequests.add(request);
        ask(() -> {
            StoreFailure why = failure;
            if (why != null) {
                listener.failed(why);
            } else {
                listener.completed(false, "learner added, ask again");
            }
        });
    }

    private void ask(Runnable responder) {
        RuntimeException thrown = exception;
        if (thrown != null) {
            throw thrown;
        }
        asked.incrementAndGet();
        thread.execute(responder);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        watches.close();
    }

    public volatile LongSupplier clockMillis = System::currentTimeMillis;
    public volatile long operatedMillis;

    @Override
    public long nowMillis() {
        return clockMillis.getAsLong();
    }

    @Override
    public long operatedMillis(String broker) {
        return operatedMillis;
    }
}
