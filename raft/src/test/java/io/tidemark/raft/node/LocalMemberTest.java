package io.tidemark.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.tidemark.raft.StoreFault;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.TestSettings;
import io.tidemark.raft.apply.EntryEffects;
import io.tidemark.raft.apply.NoSnapshots;
import io.tidemark.raft.apply.OffsetStateMachine;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.table.OffsetTable;
import io.tidemark.testkit.OwnThread;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalMemberTest {

    @TempDir
    private Path directory;

    /** A log that can't be opened, at the moment when JRaft has not made its threads yet. */
    private static final class NoLog extends DefaultJRaftServiceFactory {

        @Override
        public LogStorage createLogStorage(String uri, RaftOptions options) {
            return new RocksDBLogStorage(uri, options) {
                @Override
                public boolean init(LogStorageOptions opened) {
                    return false;
                }
            };
        }
    }

    @Test
    void replicaThatCannotStartCanStillBeClosed() {
        List<StoreFault> faults = new ArrayList<>();
        StoreSettings settings = settings();
        Members members = new Members(settings);
        OffsetTable table = new OffsetTable();
        Leadership leadership = new Leadership();
        LocalMember localMember = new LocalMember("tidemark-c0ffee", members, leadership);
        RaftRpc unstarted = new RaftRpc(members.self().getEndpoint());
        NodeOptions options = RaftOptionsFactory.nodeOptions(settings, unstarted);
        options.setServiceFactory(new NoLog());
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setSnapshotUri(directory.resolve("snapshot").toString());
        options.setFsm(
                new OffsetStateMachine(table, leadership, new NoSnapshots(), EntryEffects.none(table), faults::add));

        assertThat(localMember.start(options)).isFalse();
        CompletableFuture<Void> closed = OwnThread.run(localMember::close);
        closed.orTimeout(20, TimeUnit.SECONDS).join();
        assertThat(closed).isCompleted();
    }

    @Test
    void soleVoterStartsAlthoughItsFirstElectionTimesOut() {
        Members members = new Members(settings());
        OffsetTable table = new OffsetTable();
        Leadership leadership = new Leadership();
        AtomicBoolean initReturned = new AtomicBoolean();
        try (RaftRpc unstarted = new RaftRpc(members.self().getEndpoint());
                LocalMember localMember = new LocalMember("tidemark-paused", members, leadership)) {
            NodeOptions options = RaftOptionsFactory.nodeOptions(settings(), unstarted);
            options.setServiceFactory(new DefaultJRaftServiceFactory() {
                @Override
                public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
                    pauseFirstElection(localMember.node(), initReturned);
                    return super.createRaftMetaStorage(uri, raftOptions);
                }
            });
            options.setLogUri(directory.resolve("log").toString());
            options.setRaftMetaUri(directory.resolve("meta").toString());
            options.setInitialConf(new Configuration(List.of(members.self())));
            options.setFsm(new OffsetStateMachine(
                    table, leadership, new NoSnapshots(), EntryEffects.none(table), fault -> {}));

            boolean started = localMember.start(options);
            initReturned.set(true);

            assertThat(started).isTrue();
            await().atMost(Duration.ofMinutes(1)).until(() -> leadership.view().isLeader());
            assertThat(localMember.node().getRaftOptions().isStepDownWhenVoteTimedout())
                    .isTrue();
        }
    }

    /** Pauses this thread where a candidate has released JRaft's lock, until the vote timer has changed the node's state. */
    private static void pauseFirstElection(Node node, AtomicBoolean initReturned) {
        Thread starter = Thread.currentThread();
        try {
            Field field = node.getClass().getDeclaredField("logManager");
            field.setAccessible(true);
            Object log = field.get(node);
            field.set(
                    node,
                    Proxy.newProxyInstance(
                            node.getClass().getClassLoader(),
                            new Class<?>[] {field.getType()},
                            (proxy, method, arguments) -> {
                                if (Thread.currentThread().equals(starter)
                                        && method.getName().equals("getLastLogId")) {
                                    await().atMost(Duration.ofMinutes(1))
                                            .until(() -> node.getNodeState() != State.STATE_CANDIDATE);
                                } else if (method.getName().equals("getLastLogId")
                                        && node.getNodeState() == State.STATE_FOLLOWER) {
                                    // The pre-vote that follows a step down must not finish first.
                                    await().atMost(Duration.ofMinutes(1)).untilTrue(initReturned);
                                }
                                return method.invoke(log, arguments);
                            }));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JRaft's node has no logManager", e);
        }
    }

    private StoreSettings settings() {
        return TestSettings.of(
                "n1", List.of(new MemberAddress("n1", "127.0.0.1", 1)), directory, directory.resolve("log"), true);
    }
}
