package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.Map;
import java.util.Objects;

/** The node rejects all writes, as with a full disk, while groups keep reading and their broker keeps reporting. */
record FrozenOffsets() implements Scenario {
    @Override
    public String name() {
        return "lag-frozen";
    }

    @Override
    public String description() {
        return "the lag of groups that move on while the node rejects writes";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker broker = stage.side(BrokerKind.PLUGIN).broker("broker", Distribution.V5_5_1, JavaRuntime.current());
        broker.start();
        GroupStage groups = new GroupStage(stage, broker);
        groups.create("current", 1, 10, 10);
        groups.create("behind", 1, 10, 10);
        groups.awaitOffset("behind", 10);
        ClusterNode node = stage.tidemark().cluster().nodes().get(0);
        node.stop();
        node.set("logFreeBytesMin", Long.toString(1L << 40));
        node.start();
        stage.tidemark().cluster().awaitLeader();
        groups.consumer("current", "*").start();
        GroupStage.send(broker, "current", 0, "", 500);
        GroupStage.send(broker, "behind", 0, "", 500);
        broker.admin().commitUnchecked("behind", "behind", 0, 503);

        Map.of("current", 0L, "behind", 7L).forEach((group, lag) -> {
            groups.statuses().await("the lag " + lag, group, summary -> Objects.equals(summary.lag(), lag));
            String metric = "tidemark_group_lag_messages{group=\"" + group + "\"} " + lag;
            Tidemark.awaitValue(metric, () -> groups.tools().metrics(node).contains(metric), true);
        });
        stage.report().check("the lag is the broker's, although the stored offsets are old", () -> {
            Tidemark.awaitValue("the offsets", () -> broker.admin().offsets("current", "current"), Map.of(0, 510L));
            requireEqual("the stored offsets", stage.tidemark().offsets(broker, "current", "current"), Map.of(0, 10L));
            groups.requireDescription("current", "lag is 0 messages");
            groups.requireDescription("behind", "lag is 7 messages");
        });
    }
}
