package io.tidemark.server.handler.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.raft.StoreStatus;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.MqAdmin;
import io.tidemark.server.remoting.RequestFixture;
import io.tidemark.table.TableSummary;
import io.tidemark.testkit.wire.WireRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.tools.command.consumer.ConsumerProgressSubCommand;
import org.apache.rocketmq.tools.command.consumer.DeleteSubscriptionGroupCommand;
import org.apache.rocketmq.tools.command.offset.CloneGroupOffsetCommand;
import org.apache.rocketmq.tools.command.topic.DeleteTopicSubCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** RocketMQ's {@code mqadmin} covers the positions of all brokers. */
class MqAdminBrokersTest extends RequestFixture {

    private static final List<String> ALL_FOUR = List.of("10", "11", "20", "21");
    private static final List<String> NONE = List.of("none", "none", "none", "none");

    private final WireRequests requests = new WireRequests();
    private String address;

    @BeforeEach
    void prepareStore() throws Exception {
        address = "127.0.0.1:" + served.listener.address().getPort();
        served.store.statusIs(new StoreStatus(
                "n1",
                "cluster",
                StoreStatus.Role.LEADER,
                "n1",
                address,
                1,
                TableSummary.EMPTY,
                List.of(new StoreStatus.Member("n1", "127.0.0.1:0", true, address)),
                List.of()));
        served.store.commitAndWait(List.of(
                new Position(PositionKey.of("", "orders", "billing", 0), 10),
                new Position(PositionKey.of("", "orders", "billing", 1), 11),
                new Position(PositionKey.of("broker-b", "orders", "billing", 0), 20),
                new Position(PositionKey.of("broker-b", "orders", "billing", 1), 21),
                new Position(PositionKey.of("broker-c", "bills", "billing", 0), 30),
                new Position(PositionKey.of("broker-c", "bills", "remote", 0), 40)));
    }

    @Test
    void consumerProgressShowsEveryBroker() throws Exception {
        assertThat(MqAdmin.run(address, new ConsumerProgressSubCommand(), "-g", "billing"))
                .containsPattern("orders +broker-a +0 +10 +10 ")
                .containsPattern("orders +broker-a +1 +11 +11 ")
                .containsPattern("orders +broker-b +0 +20 +20 ")
                .containsPattern("orders +broker-b +1 +21 +21 ")
                .containsPattern("bills +broker-c +0 +30 +30 ");
    }

    @Test
    void consumerProgressShowsTheLagThatABrokerHasReported() throws Exception {
        long token = new BrokerSession(BrokerSession.upgraded(served), "broker-b")
                .claimed()
                .currentClaim()
                .token();
        QueueReportBody report =
                new QueueReportBody(false, Map.of("orders", List.of(new QueueReportBody.Queue(0, 0, 27))), Map.of());
        assertThat(served.lag.report("broker-b", token, 1, report.encode()).join())
                .isEmpty();

        assertThat(MqAdmin.run(address, new ConsumerProgressSubCommand(), "-g", "billing"))
                .containsPattern("orders +broker-b +0 +27 +20 +7 ")
                .contains("Consume Diff Total: 7");
    }

    @Test
    void consumerProgressFindsAGroupThatTheDefaultBrokerLacks() throws Exception {
        assertThat(MqAdmin.run(address, new ConsumerProgressSubCommand(), "-g", "remote"))
                .containsPattern("bills +broker-c +0 +40 +40 ");
        assertThat(MqAdmin.run(address, new ConsumerProgressSubCommand())).containsPattern("remote +0 +OFFLINE");
    }

    /** The command copies all topics of the group, also one on a broker that the route of {@code -t} does not list. */
    @Test
    void cloneGroupOffsetCopiesEachPositionOnItsOwnBroker() throws Exception {
        assertThat(MqAdmin.run(address, new CloneGroupOffsetCommand(), "-s", "billing", "-d", "copy", "-t", "orders"))
                .contains("clone group offset success");

        assertThat(orders("copy")).isEqualTo(ALL_FOUR);
        assertThat(offset("broker-c", "bills", "copy", 0)).isEqualTo("30");
    }

    @Test
    void deleteSubGroupDeletesOnEveryBrokerAndPrintsNoError() throws Exception {
        assertThat(MqAdmin.run(
                        address,
                        new DeleteSubscriptionGroupCommand(),
                        "-c",
                        "DefaultCluster",
                        "-g",
                        "billing",
                        "-r",
                        "true"))
                .contains("in cluster [DefaultCluster] success")
                .doesNotContain("Exception", "not supported");

        assertThat(orders("billing")).isEqualTo(NONE);
        assertThat(offset("broker-c", "bills", "remote", 0)).isEqualTo("40");
    }

    @Test
    void deleteTopicDeletesOnEveryBroker() throws Exception {
        assertThat(MqAdmin.run(address, new DeleteTopicSubCommand(), "-c", "DefaultCluster", "-t", "orders"))
                .contains("from NameServer success");

        assertThat(orders("billing")).isEqualTo(NONE);
        assertThat(offset("broker-c", "bills", "billing", 0)).isEqualTo("30");
    }

    private List<String> orders(String group) throws Exception {
        List<String> offsets = new ArrayList<>();
        for (String broker : List.of("", "broker-b")) {
            offsets.add(offset(broker, "orders", group, 0));
            offsets.add(offset(broker, "orders", group, 1));
        }
        return offsets;
    }

    private String offset(String broker, String topic, String group, int queueId) throws Exception {
        ExtFields fields = client.call(requests.query(PositionKey.of(broker, topic, group, queueId)))
                .extFields();
        return "NOT_FOUND".equals(fields.get("errorKind")) ? "none" : fields.require("offset");
    }
}
