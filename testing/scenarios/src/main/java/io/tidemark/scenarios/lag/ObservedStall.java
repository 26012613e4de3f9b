package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;

/** A message blocks a queue on an observing broker, whose offsets Tidemark cannot change. */
record ObservedStall() implements Scenario {
    private static final String GROUP = "poisoned";

    @Override
    public String name() {
        return "lag-observing";
    }

    @Override
    public String description() {
        return "the commands that are offered for a stuck and a stopped group on an observing broker";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker broker = PilotScenario.broker(stage, "broker-a", Distribution.V5_5_1);
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        broker.set("tidemarkMode", "observe");
        broker.set("useServerSideResetOffset", false);
        broker.start();
        GroupStage groups = new GroupStage(stage, broker);
        groups.create("stopped", 1, 10, 0);
        groups.create(GROUP, 1, 10, 0);
        CompletableFuture<ConsumeConcurrentlyStatus> never = new CompletableFuture<>();
        DefaultMQPushConsumer consumer = groups.consumer(GROUP, "*");
        stage.<AutoCloseable>own(() -> never.complete(ConsumeConcurrentlyStatus.CONSUME_SUCCESS));
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) ->
                messages.get(0).getQueueOffset() == 5 ? never.join() : ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
        consumer.start();
        OfferedCommands offered = new OfferedCommands(stage, Distribution.V5_5_1);
        groups.statuses().await(GROUP, GroupStatus.STALLED);

        stage.report().check("a stopped group is offered no deletion", () -> {
            String printed = groups.requireDescription("stopped", "only observes");
            requireEqual("the commands in " + printed, offered.runAll(printed), List.of());
        });
        stage.report().check("no skip is offered where mqadmin would reset the whole topic", () -> {
            String printed = groups.requireDescription(GROUP, "useServerSideResetOffset=true");
            requireEqual("the commands in " + printed, offered.runAll(printed).size(), 2);
        });
        stage.report().check("with server-side resets, the offered command skips the message", () -> {
            broker.admin().updateSetting("useServerSideResetOffset", true);
            Tidemark.awaitValue(
                    "an offer",
                    () -> groups.tools().screen("groups", "describe", GROUP).contains("resetOffsetByTime"),
                    true);
            offered.runAll(groups.requireDescription(GROUP, "-q 0 -o 6"));
            Tidemark.awaitValue("the offsets", () -> broker.admin().offsets(GROUP, GROUP), Map.of(0, 10L));
        });
    }
}
