package io.tidemark.scenarios.lag;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.nio.file.Files;
import java.nio.file.Path;

/** A master has a topic's messages and offsets, but not its settings, as after the promotion of a slave that had not copied them. */
record LostTopic(Distribution release) implements Scenario {

    @Override
    public String name() {
        return "lag-lost-topic-" + release.version();
    }

    @Override
    public String description() {
        return "the messages of a topic whose settings the master lacks are reported";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker broker = PilotScenario.broker(stage, "broker-a", release);
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        broker.start();
        GroupStage groups = new GroupStage(stage, broker);
        groups.create("orders", 1, 100, 70);
        groups.awaitOffset("orders", 70);
        broker.stop();
        Path topics = broker.store().resolve("config/topics.json");
        Files.writeString(topics, Files.readString(topics, UTF_8).replace("\"orders\"", "\"other\""), UTF_8);
        broker.start();
        stage.report()
                .check(
                        "the 30 unread messages are stranded",
                        () -> Tidemark.awaitValue(
                                "the stranded messages",
                                () -> groups.tools()
                                        .tidemark("groups", "describe", "orders", "-o", "json")
                                        .contains("\"stranded\":30"),
                                true));
    }
}
