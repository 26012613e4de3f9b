package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.StoreStatus.Role;
import io.tidemark.raft.identity.NodeStorage;
import io.tidemark.raft.rpc.Ports;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.TableSummary;
import io.tidemark.testkit.OwnThread;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Three stores in one process, over real sockets and real files. */
public abstract class ThreeStores {

    @TempDir
    Path directory;

    final List<MemberAddress> members = new ArrayList<>();
    protected final Map<String, ReplicatedOffsetStore> stores = new TreeMap<>();
    /** Completes once the subscribers have stored what they were told. A test replaces it to imitate a slow disk or a large sample. */
    volatile CompletableFuture<?> subscribersDone = CompletableFuture.completedFuture(true);

    private final List<StoreFault> faults = new CopyOnWriteArrayList<>();

    private final ScheduledExecutorService timer = Threads.scheduler("test-timer");

    @BeforeEach
    void start() throws Exception {
        for (Endpoint address : Ports.free(3)) {
            members.add(new MemberAddress("n" + (members.size() + 1), address.getIp(), address.getPort()));
        }
        Map<String, CompletableFuture<ReplicatedOffsetStore>> opening = new TreeMap<>();
        for (MemberAddress member : members) {
            opening.put(member.nodeId(), OwnThread.supply(() -> open(member.nodeId(), true)));
        }
        opening.forEach((node, store) ->
                stores.put(node, store.orTimeout(60, TimeUnit.SECONDS).join()));
    }

    @AfterEach
    void stop() {
        stores.values().forEach(ReplicatedOffsetStore::close);
        timer.shutdownNow();
        assertThat(faults).isEmpty();
    }

    protected ReplicatedOffsetStore open(String nodeId, boolean form) {
        Path root = directory.resolve(nodeId);
        try {
            return ReplicatedOffsetStore.open(
                    TestSettings.of(nodeId, members, root, root.resolve("raft/log"), form),
                    new StoreHost(
                            new Troubles(),
                            observer(nodeId),
                            faults::add,
                            Runnable::run,
                            timer,
                            new BootstrapGate(System::nanoTime)),
                    new NodeStorage(new DataDirectory(root, root.resolve("raft/log"))),
                    this::subscribe);
        } catch (Exception e) {
            throw new IllegalStateException(nodeId, e);
        }
    }

    protected EntrySubscriber subscribe(EntrySubscriber.Source source) {
        return () -> new AppliedEntries() {
            @Override
            public CompletableFuture<?> snapshotSaving(long index) {
                return subscribersDone;
            }

            @Override
            public void fileSaved(TableSummary state, Runnable durable) {
                CompletableFuture<?> unused = subscribersDone.thenRun(durable);
            }
        };
    }

    StoreObserver observer(String nodeId) {
        return new StoreObserver() {};
    }

    protected ReplicatedOffsetStore store(String nodeId) {
        return Objects.requireNonNull(stores.get(nodeId), nodeId);
    }

    /** Waits until every open store knows the same leader, and returns its id. */
    protected String leader() {
        return await("all stores know the same leader")
                .atMost(30, TimeUnit.SECONDS)
                .until(
                        () -> stores.values().stream()
                                .map(store -> store.status().leaderId())
                                .distinct()
                                .toList(),
                        known -> known.size() == 1 && stores.containsKey(known.get(0)))
                .get(0);
    }

    protected static RecordingRead<Integer> change(OffsetStore store, TableChange change) {
        RecordingRead<Integer> result = new RecordingRead<>();
        store.change(change, new ChangeListener() {
            @Override
            public void changed(long revision, int positions) {
                result.completed(revision, positions);
            }

            @Override
            public void failed(StoreFailure failure) {
                result.failed(failure);
            }
        });
        return result;
    }

    protected static void awaitCaughtUp(ReplicatedOffsetStore follower, ReplicatedOffsetStore leader) {
        long applied = leader.figures().appliedIndex();
        await("the follower has applied index " + applied)
                .atMost(30, TimeUnit.SECONDS)
                .until(() -> follower.status().role() == Role.FOLLOWER
                        && follower.figures().appliedIndex() >= applied);
    }
}
