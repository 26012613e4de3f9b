package io.tidemark.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.tidemark.core.offset.OffsetTable;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaTest {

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
        Replica replica = new Replica("tidemark-c0ffee", members, leadership);
        RaftRpc unstarted = new RaftRpc(members.self().getEndpoint());
        NodeOptions options = RaftOptionsFactory.nodeOptions(settings, unstarted);
        options.setServiceFactory(new NoLog());
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setSnapshotUri(directory.resolve("snapshot").toString());
        options.setFsm(
                new OffsetStateMachine(table, leadership, new NoSnapshots(), EntryEffects.none(table), faults::add));

        assertThat(replica.start(options)).isFalse();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(replica::close);
        closed.orTimeout(20, TimeUnit.SECONDS).join();
        assertThat(closed).isCompleted();
    }

    private StoreSettings settings() {
        return TestSettings.of(
                "n1", List.of(new MemberAddress("n1", "127.0.0.1", 1)), directory, directory.resolve("log"), true);
    }
}
