package io.tidemark.scenarios.clients;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_CONSUMER_CONNECTION_LIST;

import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.Proxy;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;

/** A gRPC consumer stops receiving but stays connected to a proxy in cluster mode, where the broker cannot see it. */
record StalledBehindProxy() implements Scenario {

    @Override
    public String name() {
        return "proxy-stalled";
    }

    @Override
    public String description() {
        return "a stuck gRPC consumer behind a proxy in cluster mode is STALLED";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Side side = stage.side(BrokerKind.PLUGIN);
        Report report = stage.report();
        Broker broker = side.broker("broker", Distribution.V5_5, JavaRuntime.current());
        broker.set("timerWheelEnable", true);
        // The connection that carried the POP requests then closes before the status is due, and not after 120 s.
        broker.set("serverChannelMaxIdleTimeSeconds", 22);
        broker.start();
        Proxy proxy = stage.own(new Proxy(side.directory().resolve("proxy"), broker, stage.nameServer()));
        proxy.awaitStarted();
        Traffic traffic = side.traffic(broker, Protocol.GRPC, proxy.grpcAddress());
        String group = traffic.group();
        traffic.start();

        traffic.consumer().stopReceiving();
        GroupStatus first = await(stage, group, Set.of(GroupStatus.STALLED, GroupStatus.STOPPED));
        report.require("the stuck group is STALLED, and not STOPPED first: " + first, first == GroupStatus.STALLED);
        report.check("the proxy lists the consumer for mqadmin consumerConnection", () -> {
            int connections = stage.remoting()
                    .callForJson(proxy.remotingAddress(), GET_CONSUMER_CONNECTION_LIST, Map.of("consumerGroup", group))
                    .path("connectionSet")
                    .size();
            requireEqual("connections", connections, 1);
        });

        traffic.consumer().kill();
        proxy.close();
        report.check("without the proxy, the group is STOPPED", () -> await(stage, group, Set.of(GroupStatus.STOPPED)));
    }

    private static GroupStatus await(Stage stage, String group, Set<GroupStatus> statuses) {
        return Awaitility.await(group + " is one of " + statuses)
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> status(stage, group), statuses::contains);
    }

    private static GroupStatus status(Stage stage, String group) throws IOException {
        String node = stage.tidemark().cluster().nodes().get(0).address().toString();
        byte[] body = stage.remoting()
                .call(node, RequestCode.LIST_GROUP_LAG, Map.of())
                .getBody();
        return GroupLagListBody.decode(body).groups().stream()
                .filter(summary -> summary.group().equals(group))
                .map(GroupLagSummary::status)
                .findFirst()
                .orElse(GroupStatus.IDLE);
    }
}
