package io.tidemark.scenarios.restarts;

import io.tidemark.client.GroupSummary;
import io.tidemark.client.TidemarkClient;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Workload;
import java.util.List;
import org.apache.rocketmq.common.MixAll;

/**
 * A {@link Restart} with messages that wait in a system topic of the broker.
 *
 * @param messages the workload in words
 * @param factor the target: stock has at least this many times the duplicates of the plug-in
 */
public record WorkloadRestart(String name, String messages, Platform platform, Workload workload, int factor)
        implements Scenario {

    public static List<Scenario> all() {
        return List.of(
                delayed(Platform.V4_9),
                delayed(Platform.V5_5),
                new WorkloadRestart("retry", "retried messages", Platform.V5_5, Workload.RETRIED, Restart.FACTOR),
                // A restart repeats few of these on stock too, so the plug-in only has to match that.
                new WorkloadRestart("timer", "timer messages", Platform.V5_5, Workload.TIMER, 1),
                new WorkloadRestart("transaction", "transactions", Platform.V5_5, Workload.TRANSACTIONAL, 1));
    }

    @Override
    public String description() {
        return new Restart(platform).description() + ", with " + messages;
    }

    @Override
    public void run(Stage stage) throws Exception {
        JavaRuntime java = platform.java();
        stage.start(1);
        Sides<Tally> tallies = stage.sideBySide(side -> {
            side.use(workload);
            return new Restart(platform).run(side, java);
        });
        stage.report().compare(messages + ", restart of " + platform.release().version(), tallies, factor);
        stage.report()
                .check(
                        "Tidemark lists only the consumer's group and positions",
                        () -> requireOnly(stage.side(BrokerKind.PLUGIN)));
    }

    private static Scenario delayed(Platform platform) {
        String name = "delay-" + new Restart(platform).name();
        return new WorkloadRestart(name, "delayed messages", platform, Workload.DELAYED, Restart.FACTOR);
    }

    private static void requireOnly(Side side) throws Exception {
        TidemarkClient client = side.stage().tidemark().client();
        List<String> groups =
                client.listGroups().stream().map(GroupSummary::group).toList();
        Report.requireEqual("groups", groups, List.of(side.group()));
        client.forEachPosition(position -> {
            String row = position.key().row();
            if (!row.contains(side.topic() + "@") && !row.contains(MixAll.getRetryTopic(side.group()) + "@")) {
                throw new IllegalStateException("Tidemark has the position " + position.key());
            }
        });
    }
}
