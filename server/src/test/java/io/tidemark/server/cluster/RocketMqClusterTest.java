package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.apache.rocketmq.remoting.protocol.body.ConsumerOffsetSerializeWrapper;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests RocketMQ's own client against real nodes. Every node, leader or not, serves every request. */
@Tag("system")
class RocketMqClusterTest {

    /** The node's exit code for settings that it cannot use. */
    private static final int BAD_SETTINGS = 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final RocketMqClient rocketMq = new RocketMqClient();

    /** What was committed, and so has to be read through every node. */
    private final Map<PositionKey, Long> committed = new LinkedHashMap<>();

    private final RevisionOrder revisions = new RevisionOrder();

    @AfterEach
    void shutDownClient() {
        rocketMq.close();
    }

    /** A client names the broker of its queue in each request; one cluster may hold the offsets of several. */
    @Test
    @Tag("slow")
    void rocketMqTableHasOnlyTheDefaultBrokersPositions() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("brokerName", "broker-a");
        cluster.form();
        PositionKey named = PositionKey.of("broker-a", "orders", "billing", 0);
        PositionKey other = PositionKey.of("broker-b", "orders", "billing", 0);
        PositionKey own = PositionKey.of("", "orders", "billing", 0);
        ClusterNode first = cluster.nodes().get(0);

        assertThat(rocketMq.commit(first, SerializeType.JSON, named, 7).getCode())
                .isEqualTo(RocketMqClient.SUCCESS);
        assertThat(rocketMq.commit(first, SerializeType.ROCKETMQ, other, 8).getCode())
                .isEqualTo(RocketMqClient.SUCCESS);

        for (ClusterNode node : cluster.nodes()) {
            requireRead(node, SerializeType.ROCKETMQ, named, 7);
            requireRead(node, SerializeType.JSON, own, 7);
            requireRead(node, SerializeType.JSON, other, 8);
            assertThat(rocketMq.wholeTable(node, SerializeType.JSON).getOffsetTable())
                    .as("RocketMQ's table of %s", node)
                    .isEqualTo(Map.of("orders@billing", Map.of(0, 7L)));
        }
    }

    /** Its consumers would find no offset, and start from the end of their queues. */
    @Test
    @Tag("slow")
    void nodeRejectsABrokerNameThatAlreadyHasPositions() throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        cluster.form();
        ClusterNode node = cluster.awaitLeader();
        rocketMq.commit(node, SerializeType.JSON, PositionKey.of("broker-a", "orders", "billing", 0), 7);
        node.kill(); // so that the position is in the log alone, which is applied once there is a leader

        cluster.set("brokerName", "broker-a");
        node.start();
        assertThat(node.awaitExit()).isEqualTo(BAD_SETTINGS);
        assertThat(node.output()).contains("brokerName=broker-a, but positions=1 are already stored under that name");
    }

    /** The default broker's positions would become another broker's, and its own consumers would find no offset. */
    @Test
    @Tag("slow")
    void nodeRejectsAnotherBrokerNameWhileTheDefaultBrokerHasPositions() throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        cluster.set("brokerName", "mistyped");
        cluster.form();
        ClusterNode node = cluster.awaitLeader();
        node.kill();
        cluster.set("brokerName", "broker-a");
        node.start();
        cluster.awaitLeader();
        PositionKey key = PositionKey.of("broker-a", "orders", "billing", 0);
        try (TidemarkClient client = cluster.client()) {
            client.commit(new Position(key, 7));
        }
        node.kill();

        for (String other : List.of("broker-b", "")) {
            cluster.set("brokerName", other);
            node.start();
            assertThat(node.awaitExit()).isEqualTo(BAD_SETTINGS);
            assertThat(node.output()).contains("brokerName=" + other + ", but", "brokerName=broker-a");
        }
        cluster.set("brokerName", "broker-a");
        node.start();
        try (TidemarkClient client = cluster.client()) {
            assertThat(client.fetch(key).offset()).contains(7L);
        }
    }

    @Test
    void everyNodeServesSyncAndOnewayCommitsInBothHeaderModes() throws Exception {
        LocalCluster cluster = clusters.formed(directory);
        for (ClusterNode node : cluster.nodes()) {
            for (SerializeType type : SerializeType.values()) {
                commitInSync(node, type);
                commitOneway(node, type);
                requireNotFound(node, type);
            }
        }

        for (ClusterNode node : cluster.nodes()) {
            for (SerializeType type : SerializeType.values()) {
                requireCommitted(node, type);
            }
        }
        assertThat(revisions.faults()).isEmpty();
        cluster.awaitEqualReplicas();
    }

    private void commitInSync(ClusterNode node, SerializeType type) throws Exception {
        PositionKey key = PositionKey.of("", "orders", "sync-" + node + "-" + type, 3);
        long offset = 123_456_789_012L + committed.size();
        long atBegin = revisions.atBegin();
        RemotingCommand response = rocketMq.commit(node, type, key, offset);

        assertThat(response.getCode())
                .as("%s through %s: %s", type, node, response)
                .isEqualTo(RocketMqClient.SUCCESS);
        assertThat(response.getSerializeTypeCurrentRPC()).isEqualTo(type);
        revisions.committed(atBegin, RocketMqClient.revision(response), key);
        committed.put(key, offset);
        requireRead(node, type, key, offset);
    }

    /** Commits as RocketMQ's consumer does: one-way, and again after 5 s. */
    private void commitOneway(ClusterNode node, SerializeType type) throws Exception {
        PositionKey key = PositionKey.of("", "orders", "oneway-" + node + "-" + type, 0);
        long offset = 1_000L + committed.size();
        long deadline = System.nanoTime() + ClusterNode.PATIENCE.toNanos();
        while (true) {
            rocketMq.commitOneway(node, type, key, offset);
            try {
                await("oneway, " + type + " through " + node)
                        .atMost(Duration.ofSeconds(5))
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> rocketMq.query(node, type, key).getCode() == RocketMqClient.SUCCESS);
                break;
            } catch (ConditionTimeoutException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
        committed.put(key, offset);
        requireRead(node, type, key, offset);
    }

    private void requireNotFound(ClusterNode node, SerializeType type) throws Exception {
        RemotingCommand response = rocketMq.query(node, type, PositionKey.of("", "orders", "nobody", 0));
        assertThat(response.getCode())
                .as("%s through %s: %s", type, node, response)
                .isEqualTo(RocketMqClient.QUERY_NOT_FOUND);
    }

    /** All positions one by one, and the whole table. */
    private void requireCommitted(ClusterNode node, SerializeType type) throws Exception {
        for (Map.Entry<PositionKey, Long> each : committed.entrySet()) {
            requireRead(node, type, each.getKey(), each.getValue());
        }
        ConsumerOffsetSerializeWrapper table = rocketMq.wholeTable(node, type);
        Map<PositionKey, Long> found = new LinkedHashMap<>();
        table.getOffsetTable()
                .forEach((row, offsets) ->
                        offsets.forEach((queueId, offset) -> found.put(new PositionKey(row, queueId), offset)));
        assertThat(found).as("table of %s, %s", node, type).isEqualTo(committed);
    }

    private void requireRead(ClusterNode node, SerializeType type, PositionKey key, long offset) throws Exception {
        long atBegin = revisions.atBegin();
        RemotingCommand response = rocketMq.query(node, type, key);
        assertThat(response.getCode())
                .as("%s through %s: %s", key, node, response)
                .isEqualTo(RocketMqClient.SUCCESS);
        assertThat(response.getSerializeTypeCurrentRPC()).isEqualTo(type);
        assertThat(RocketMqClient.offset(response))
                .as("%s through %s", key, node)
                .isEqualTo(offset);
        revisions.read(atBegin, RocketMqClient.revision(response), key + " through " + node);
    }
}
