package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.server.remoting.MqAdmin;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.out.BrokerOuterAPI;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.consumer.store.ReadOffsetType;
import org.apache.rocketmq.client.consumer.store.RemoteBrokerOffsetStore;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.apache.rocketmq.remoting.protocol.admin.ConsumeStats;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;
import org.apache.rocketmq.tools.command.SubCommand;
import org.apache.rocketmq.tools.command.SubCommandException;
import org.apache.rocketmq.tools.command.broker.BrokerConsumeStatsSubCommand;
import org.apache.rocketmq.tools.command.consumer.ConsumerProgressSubCommand;
import org.apache.rocketmq.tools.command.consumer.DeleteSubscriptionGroupCommand;
import org.apache.rocketmq.tools.command.offset.CloneGroupOffsetCommand;
import org.apache.rocketmq.tools.command.offset.ResetOffsetByTimeCommand;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * RocketMQ's own tools, what a slave broker asks its master, and the offset store of its consumers, 5.5.0, with a cluster
 * for their only name server and broker.
 */
@Tag("slow")
class RocketMqToolsTest {

    private static final String BROKER = "broker-a";
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int TOPIC_NOT_EXIST = 17;
    private static final int NONE = -1;
    private static final int ERROR = -2;

    private static final Map<MessageQueue, Long> BILLING = Map.of(
            new MessageQueue("orders", BROKER, 0), 10L,
            new MessageQueue("orders", BROKER, 1), 0L,
            new MessageQueue("orders", BROKER, 3), 123_456_789_012L,
            new MessageQueue("bills", BROKER, 0), 7L);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final RocketMqClient rocketMq = new RocketMqClient();

    /** What a broker has to ask others; it connects when it is asked for something. */
    private final BrokerOuterAPI slaveBroker = new BrokerOuterAPI(new NettyClientConfig(), null);

    /** Where the group "shipping" is in its one queue, orders 0. */
    private long shipping = 9;

    @BeforeEach
    void startClients() {
        slaveBroker.start();
    }

    @AfterEach
    void shutDownClients() {
        slaveBroker.shutdown();
        rocketMq.close();
    }

    @Test
    void toolsSeeAndChangeTheGroupsThroughEveryNodeAndAcrossTwoFailovers() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("brokerName", BROKER);
        cluster.form();
        ClusterNode leader = cluster.awaitAllFollow();
        for (Map.Entry<MessageQueue, Long> each : BILLING.entrySet()) {
            commit(leader, "billing", each.getKey(), each.getValue());
        }
        commit(leader, "shipping", new MessageQueue("orders", BROKER, 0), shipping);

        ClusterNode follower = cluster.others(leader).get(0);
        clone(follower, "billing", "copy");
        requireMqAdmin(follower);
        requireResponsesOfAll(cluster);

        leader.kill();
        ClusterNode second = cluster.awaitLeaderAmong(cluster.others(leader));
        ClusterNode third = cluster.others(leader, second).get(0);
        reset(third, "shipping", 4);
        shipping = 4;
        clone(third, "shipping", "mistake");
        delete(third, "mistake");
        requireResponsesOfAll(cluster);

        leader.start();
        cluster.awaitAllFollow().kill();
        cluster.awaitLeaderAmong(cluster.runningNodes());
        requireResponsesOfAll(cluster);
        requireMqAdmin(cluster.runningNodes().get(0));
    }

    private void requireResponsesOfAll(LocalCluster cluster) throws Exception {
        for (ClusterNode node : cluster.runningNodes()) {
            requireResponses(node, cluster);
        }
    }

    private void commit(ClusterNode node, String group, MessageQueue queue, long offset) throws Exception {
        PositionKey key = PositionKey.of(BROKER, queue.getTopic(), group, queue.getQueueId());
        assertThat(rocketMq.commit(node, SerializeType.JSON, key, offset).getCode())
                .isEqualTo(RocketMqClient.SUCCESS);
    }

    // ---- mqadmin ----

    /** {@code mqadmin cloneGroupOffset}, which reads where a group is and commits that for another one. */
    private static void clone(ClusterNode node, String source, String destination) {
        eventually(() -> assertThat(
                        mqAdmin(node, new CloneGroupOffsetCommand(), "-s", source, "-d", destination, "-t", "orders"))
                .contains("clone group offset success"));
    }

    /** {@code mqadmin resetOffsetByTime} with an offset instead of a time, of the queue 0 of "orders". */
    private static void reset(ClusterNode node, String group, long offset) {
        eventually(() -> assertThat(mqAdmin(
                        node,
                        new ResetOffsetByTimeCommand(),
                        "-b",
                        address(node),
                        "-g",
                        group,
                        "-t",
                        "orders",
                        "-q",
                        "0",
                        "-o",
                        Long.toString(offset),
                        "-s",
                        "now"))
                .contains("reset consumer offset to " + offset));
    }

    /** {@code mqadmin deleteSubGroup} with the group's offsets. */
    private static void delete(ClusterNode node, String group) {
        eventually(() -> assertThat(mqAdmin(
                        node, new DeleteSubscriptionGroupCommand(), "-b", address(node), "-g", group, "-r", "true"))
                .contains("delete subscription group [" + group + "] from broker"));
    }

    private static void requireMqAdmin(ClusterNode node) {
        eventually(() -> assertThat(mqAdmin(node, new ConsumerProgressSubCommand(), "-g", "billing"))
                .containsPattern("orders +" + BROKER + " +3 +123456789012 +123456789012 +0 +0 +N/A")
                .containsPattern("bills +" + BROKER + " +0 +7 +7 +0 +0 +N/A")
                .contains("Consume Diff Total: 0"));
        eventually(() -> assertThat(mqAdmin(node, new ConsumerProgressSubCommand()))
                .containsPattern("billing +0 +OFFLINE")
                .containsPattern("copy +0 +OFFLINE")
                .containsPattern("shipping +0 +OFFLINE"));
        // It prints only queues whose last message has a time, and there are no messages.
        eventually(() -> assertThat(mqAdmin(node, new BrokerConsumeStatsSubCommand(), "-b", address(node)))
                .contains("Diff Total: 0"));
        assertThatThrownBy(() -> mqAdmin(node, new ConsumerProgressSubCommand(), "-g", "typo"))
                .isInstanceOf(SubCommandException.class);
    }

    private static String mqAdmin(ClusterNode node, SubCommand command, String... arguments) throws Exception {
        return MqAdmin.run(address(node), command, arguments);
    }

    // ---- DefaultMQAdminExt ----

    private void requireResponses(ClusterNode node, LocalCluster cluster) throws Exception {
        DefaultMQAdminExt admin = admin(address(node), node.name());
        try {
            eventually(() -> requireResponses(admin, address(node)));
            eventually(() -> requireAddresses(admin, cluster));
            eventually(() -> requireSlaveGetsAll(address(node)));
        } finally {
            admin.shutdown();
        }
    }

    private void requireResponses(DefaultMQAdminExt admin, String address) throws Exception {
        assertThat(offsets(admin.examineConsumeStats("billing"))).isEqualTo(BILLING);
        assertThat(offsets(admin.examineConsumeStats("copy"))).isEqualTo(BILLING);
        assertThat(offsets(admin.examineConsumeStats(address, "billing", "bills", TIMEOUT_MILLIS)))
                .isEqualTo(Map.of(new MessageQueue("bills", BROKER, 0), 7L));
        assertThat(admin.queryTopicConsumeByWho("orders").getGroupList())
                .isEqualTo(Set.of("billing", "copy", "shipping"));
        assertThat(admin.queryTopicsByConsumer("billing").getTopicList()).isEqualTo(Set.of("orders", "bills"));
        assertThat(admin.fetchAllTopicList().getTopicList())
                .isEqualTo(Set.of("orders", "bills", "%RETRY%billing", "%RETRY%copy", "%RETRY%shipping"));
        assertThat(admin.fetchConsumeStatsInBroker(address, false, TIMEOUT_MILLIS)
                        .getConsumeStatsList())
                .extracting(Map::keySet)
                .containsExactly(Set.of("billing"), Set.of("copy"), Set.of("shipping"));
        MQClientAPIImpl direct =
                admin.getDefaultMQAdminExtImpl().getMqClientInstance().getMQClientAPIImpl();
        assertThat(direct.queryTopicConsumeByWho(address, "bills", TIMEOUT_MILLIS)
                        .getGroupList())
                .isEqualTo(Set.of("billing", "copy"));
        assertThat(direct.queryTopicsByConsumer(address, "shipping", TIMEOUT_MILLIS)
                        .getTopicList())
                .isEqualTo(Set.of("orders"));
        assertThat(direct.queryCorrectionOffset(address, "orders", "shipping", Set.of("copy"), TIMEOUT_MILLIS))
                .isEqualTo(Map.of(0, shipping, 1, 0L, 3, 123_456_789_012L));
        assertThatThrownBy(() -> admin.examineTopicRouteInfo("%RETRY%typo"))
                .isInstanceOfSatisfying(
                        MQClientException.class,
                        e -> assertThat(e.getResponseCode()).isEqualTo(TOPIC_NOT_EXIST));
    }

    private void requireSlaveGetsAll(String address) throws Exception {
        Map<Integer, Long> orders = Map.of(0, 10L, 1, 0L, 3, 123_456_789_012L);
        Map<Integer, Long> bills = Map.of(0, 7L);
        assertThat(slaveBroker.getAllConsumerOffset(address).getOffsetTable())
                .isEqualTo(Map.of(
                        "orders@billing",
                        orders,
                        "bills@billing",
                        bills,
                        "orders@copy",
                        orders,
                        "bills@copy",
                        bills,
                        "orders@shipping",
                        Map.of(0, shipping)));
    }

    private static Map<MessageQueue, Long> offsets(ConsumeStats stats) {
        assertThat(stats.computeTotalDiff()).isZero();
        Map<MessageQueue, Long> offsets = new HashMap<>();
        stats.getOffsetTable().forEach((queue, read) -> offsets.put(queue, read.getConsumerOffset()));
        return offsets;
    }

    /** The leader is the broker's master. All members are listed, even one that is down. */
    private static void requireAddresses(DefaultMQAdminExt admin, LocalCluster cluster) throws Exception {
        TopicRouteData route = admin.examineTopicRouteInfo("orders");
        BrokerData broker = route.getBrokerDatas().get(0);
        Set<String> all =
                cluster.nodes().stream().map(RocketMqToolsTest::address).collect(Collectors.toSet());

        assertThat(broker.getBrokerName()).isEqualTo(BROKER);
        assertThat(broker.selectBrokerAddr()).isEqualTo(address(cluster.awaitLeaderAmong(cluster.runningNodes())));
        assertThat(new HashSet<>(broker.getBrokerAddrs().values())).isEqualTo(all);
        assertThat(route.getQueueDatas().get(0).getReadQueueNums()).isEqualTo(4);
        assertThat(admin.examineBrokerClusterInfo().getBrokerAddrTable()).isEqualTo(Map.of(BROKER, broker));
    }

    // ---- The offset store of RocketMQ's consumers ----

    /** The broker has no name in the settings here, so it has the one that routes give it. */
    @Test
    void aConsumersOffsetStoreReadsAndCommitsAndNeverTakesAnErrorForNoOffset() throws Exception {
        LocalCluster cluster = clusters.formed(directory);
        cluster.awaitAllFollow();
        MessageQueue queue = new MessageQueue("orders", "tidemark", 0);
        MessageQueue unknown = new MessageQueue("orders", "tidemark", 1);
        DefaultMQAdminExt admin = admin(
                cluster.nodes().stream().map(RocketMqToolsTest::address).collect(Collectors.joining(";")), "consumer");
        try {
            MQClientInstance client = admin.getDefaultMQAdminExtImpl().getMqClientInstance();
            awaitRead(client, queue, NONE);

            OffsetStore store = new RemoteBrokerOffsetStore(client, "billing");
            eventually(() -> store.updateConsumeOffsetToBroker(queue, 100, false));
            assertThat(read(client, queue)).isIn(100L, (long) ERROR);
            store.updateOffset(queue, 150, true);
            persist(store, client, queue, 150);
            store.updateOffset(queue, 40, false);
            persist(store, client, queue, 40);
            store.updateAndFreezeOffset(queue, 7);
            store.updateOffset(queue, 99, false);
            persist(store, client, queue, 7);

            // The master of the client's routes is a follower then, until the client reads them again.
            ClusterNode first = leadElsewhere(cluster);
            store.removeOffset(queue);
            store.updateOffset(queue, 50, false);
            persist(store, client, queue, 50);
            awaitRead(client, unknown, NONE);

            first.kill();
            ClusterNode second = cluster.awaitLeaderAmong(cluster.others(first));
            awaitRead(client, queue, 50);
            awaitRead(client, unknown, NONE);

            ClusterNode third = cluster.others(first, second).get(0);
            third.kill();
            for (MessageQueue each : List.of(queue, unknown)) {
                assertThat(read(client, each)).as("%s without a majority", each).isEqualTo(ERROR);
            }

            third.start();
            awaitRead(client, queue, 50);
            awaitRead(client, unknown, NONE);
        } finally {
            admin.shutdown();
        }
    }

    /** Has another node lead, and returns that one. */
    private static ClusterNode leadElsewhere(LocalCluster cluster) throws Exception {
        ClusterNode before = cluster.awaitAllFollow();
        try (TidemarkConnection connection = before.connect()) {
            StepAnswer unused = Patience.untilResponse(() -> connection.transferLeadership(Optional.empty()));
        }
        return await("another leader than " + before)
                .atMost(ClusterNode.PATIENCE)
                .until(cluster::awaitAllFollow, leader -> leader != before);
    }

    /** What a store says that remembers nothing. */
    private static long read(MQClientInstance client, MessageQueue queue) {
        return new RemoteBrokerOffsetStore(client, "billing").readOffset(queue, ReadOffsetType.READ_FROM_STORE);
    }

    /**
     * Reads until it is no error, with routes as new as they are after a while; then it has to be as expected. The client
     * throws when the name server of its choice does not run, and then chooses another one.
     */
    private static void awaitRead(MQClientInstance client, MessageQueue queue, long expected) {
        long found = await("read of " + queue)
                .atMost(ClusterNode.PATIENCE)
                .ignoreException(IllegalStateException.class)
                .until(
                        () -> {
                            boolean unused = client.updateTopicRouteInfoFromNameServer(queue.getTopic());
                            return read(client, queue);
                        },
                        offset -> offset != ERROR);
        assertThat(found).isEqualTo(expected);
    }

    /** Commits as consumers do, oneway and again after a while, until it is read. */
    private static void persist(OffsetStore store, MQClientInstance client, MessageQueue queue, long expected) {
        eventually(() -> {
            store.persistAll(Set.of(queue));
            assertThat(read(client, queue)).isEqualTo(expected);
        });
    }

    // ---- Both ----

    private static DefaultMQAdminExt admin(String nameServers, String instance) throws MQClientException {
        DefaultMQAdminExt admin = new DefaultMQAdminExt(TIMEOUT_MILLIS);
        admin.setInstanceName(instance);
        admin.setNamesrvAddr(nameServers);
        admin.start();
        return admin;
    }

    /** A cluster may elect a leader at any time, on a crowded machine without a reason, and tools do not ask again. */
    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(ClusterNode.PATIENCE).ignoreExceptions().untilAsserted(assertion);
    }

    private static String address(ClusterNode node) {
        return node.address().toString();
    }
}
