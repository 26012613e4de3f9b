package io.tidemark.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.codahale.metrics.Gauge;
import io.tidemark.raft.StoreFault;
import io.tidemark.raft.apply.EntryEffects;
import io.tidemark.raft.apply.NoSnapshots;
import io.tidemark.raft.apply.OffsetStateMachine;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.rpc.PlainServers;
import io.tidemark.raft.rpc.Ports;
import io.tidemark.table.OffsetTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two of JRaft's nodes in one process. */
@Execution(ExecutionMode.CONCURRENT)
class NodeConfigurationTest {

    private static final int PATIENCE_MILLIS = 20_000;

    @TempDir
    private Path directory;

    private final List<AutoCloseable> closing = new ArrayList<>();
    private final List<StoreFault> faults = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : closing) {
            each.close();
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void alreadyCaughtUpNodeBecomesAVoterInAnIdleCluster() throws Exception {
        List<Endpoint> addresses = Ports.free(2);
        PeerId second = new PeerId(addresses.get(1), 0);
        HeldUpOptions options = new HeldUpOptions();
        options.setInitialConf(new Configuration(List.of(new PeerId(addresses.get(0), 0))));
        Leadership leadership = new Leadership();
        Node leader = start(addresses.get(0), options, leadership);
        Node newcomer = start(addresses.get(1), new NodeOptions(), new Leadership());
        await("a leader")
                .atMost(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .until(() -> leadership.view().isLeader());
        options.heldUpUntil = () -> hasTakenAll(newcomer, leader);

        Status added = new NodeConfiguration(leader, System::currentTimeMillis).addVoter(second);

        assertThat(added.isOk()).as("%s", added).isTrue();
        assertThat(leader.listPeers()).contains(second);
    }

    /** Whether the leader knows that the newcomer, which had nothing and is its only follower, has all of the log. */
    private static boolean hasTakenAll(Node newcomer, Node leader) {
        long last = leader.getLastLogIndex();
        return newcomer.getLastLogIndex() == last && nextIndex(leader) == last + 1;
    }

    private static long nextIndex(Node leader) {
        return leader.getNodeMetrics().getMetrics().entrySet().stream()
                .filter(metric -> metric.getKey().endsWith(".next-index"))
                .mapToLong(metric -> (Long) ((Gauge<?>) metric.getValue()).getValue())
                .findFirst()
                .orElse(0);
    }

    private Node start(Endpoint address, NodeOptions options, Leadership leadership) throws Exception {
        RpcServer rpc = PlainServers.on(address);
        closing.add(rpc::shutdown);
        assertThat(rpc.init(null)).isTrue();
        Path files = Files.createDirectories(directory.resolve(Integer.toString(address.getPort())));
        options.setEnableMetrics(true);
        // JRaft gives up a new voter that is silent for so long; one that is alone leads at once all the same.
        options.setElectionTimeoutMs(PATIENCE_MILLIS);
        options.setRpcConnectTimeoutMs(PATIENCE_MILLIS);
        options.setLogUri(files.resolve("log").toString());
        options.setRaftMetaUri(files.resolve("meta").toString());
        OffsetTable table = new OffsetTable();
        options.setFsm(
                new OffsetStateMachine(table, leadership, new NoSnapshots(), EntryEffects.none(table), faults::add));
        Node node = RaftServiceFactory.createRaftNode("group", new PeerId(address, 0));
        NodeManager.getInstance().addAddress(address);
        closing.add(0, () -> {
            node.shutdown();
            node.join();
            NodeManager.getInstance().removeAddress(address);
        });
        assertThat(node.init(options)).isTrue();
        return node;
    }

    /** Holds up JRaft once: when it has connected to a new voter, and is about to wait until that one has caught up. */
    private static final class HeldUpOptions extends NodeOptions {

        private volatile BooleanSupplier heldUpUntil = () -> true;

        @Override
        public int getCatchupMargin() {
            // In the same thread, since it has the node's lock.
            await("it has caught up")
                    .pollInSameThread()
                    .atMost(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                    .until(heldUpUntil::getAsBoolean);
            heldUpUntil = () -> true; // asked again, JRaft waits already
            return super.getCatchupMargin();
        }
    }
}
