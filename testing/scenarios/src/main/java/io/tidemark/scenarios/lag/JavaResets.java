package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.reset.Change;
import io.tidemark.client.reset.ResetOutcome;
import io.tidemark.client.reset.Resets;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;

/** A Java program resets a group to a time, undoes that, and waits for the outcome of a second reset. */
final class JavaResets implements Scenario {

    private static final String NAME = "billing";
    private static final int EARLY = 30;
    private static final int LATE = 20;

    @Override
    public String name() {
        return "java-resets";
    }

    @Override
    public String description() {
        return "the Java client resets to a time, undoes that, and waits until a consumer follows";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker broker = PilotScenario.broker(stage, "broker-a", Distribution.V5_3);
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        broker.start();
        GroupStage groups = new GroupStage(stage, broker);
        groups.create(NAME, 1, EARLY, 0);
        Thread.sleep(10); // the store's clock counts milliseconds
        Instant deployed = Instant.now();
        GroupStage.send(broker, NAME, 0, "", LATE);
        broker.admin().commit(NAME, NAME, 0, EARLY + LATE);
        groups.awaitOffset(NAME, EARLY + LATE);

        Resets resets = new Resets(stage.own(
                TidemarkClient.builder().servers(stage.tidemark().servers()).build()));
        Change mistake = resets.toTime(NAME, NAME, Instant.EPOCH, "too far");
        stage.report()
                .check(
                        "without consumers, the reset waits",
                        () -> requireEqual("the outcome", codes(resets, mistake), List.of("waiting")));
        stage.report().check("the undo restores the offset", () -> {
            requireEqual("the target", mistake.moves().get(0).wanted().offset(), 0L);
            resets.undo(mistake.revision(), "a mistake");
            Tidemark.awaitValue(
                    "the broker's offsets", () -> broker.admin().offsets(NAME, NAME), Map.of(0, (long) EARLY + LATE));
        });

        AtomicInteger received = new AtomicInteger();
        DefaultMQPushConsumer consumer = groups.consumer(NAME, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            received.addAndGet(messages.size());
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
        GroupStage.send(broker, NAME, 0, "", 1);
        Tidemark.awaitValue("the received messages", received::get, 1);
        groups.awaitOffset(NAME, EARLY + LATE + 1);
        Tidemark.awaitValue(
                "the consumer is reported",
                () -> groups.tools().screen("groups", "describe", NAME).contains("1 consumer online"),
                true);
        stage.report().check("a running consumer follows, and gets the messages since that time", () -> {
            requireEqual(
                    "the outcome", codes(resets, resets.toTime(NAME, NAME, deployed, "replay")), List.of("followed"));
            Tidemark.awaitValue("the received messages", received::get, LATE + 2);
        });
    }

    private static List<String> codes(Resets resets, Change change) throws Exception {
        return resets.await(change, Duration.ofMinutes(1)).stream()
                .map(ResetOutcome::code)
                .toList();
    }
}
