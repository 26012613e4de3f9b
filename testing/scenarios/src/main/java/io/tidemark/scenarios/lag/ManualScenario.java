package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.run.Tidemark.awaitValue;

import io.tidemark.client.BrokerStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * An operator follows the manual, on a broker with the plug-in installed as the README says and nodes without a
 * {@code brokerName}.
 *
 * @param javaMajor the version of the broker's Java
 */
public record ManualScenario(String name, Distribution release, int javaMajor) implements Scenario {
    private static final String TOPIC = ManualCommands.TOPIC;
    private static final long MESSAGES = 1_200;
    private static final long POISON = 5;

    /** Returns the scenario for the newest and for the oldest release. */
    public static List<Scenario> all() {
        return List.of(
                new ManualScenario(
                        "manual", Distribution.V5_5, Runtime.version().feature()),
                new ManualScenario("manual-" + Distribution.V4_9.version(), Distribution.V4_9, 8));
    }

    @Override
    public String description() {
        return "RocketMQ " + release.version()
                + ": the manual's commands, a resized topic, a poison message, a retired broker";
    }

    @Override
    public void run(Stage stage) throws Exception {
        JavaRuntime java =
                javaMajor == Runtime.version().feature() ? JavaRuntime.current() : JavaRuntime.find(javaMajor);
        stage.start(1);
        Installation installation = new Installation(stage.directory().resolve("broker"), release, java);
        Broker broker = stage.own(new Broker(installation, "broker-a", stage.nameServer(), stage.remoting()));
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        broker.start();
        broker.admin().createTopic(TOPIC, 1);
        send(broker, TOPIC, 0, MESSAGES);

        Report report = stage.report();
        report.check("a reset follows a topic that grows and shrinks", () -> resizeTopic(stage, broker));
        report.check("the runbook skips a poison message", () -> skipPoison(stage, broker));
        new ManualCommands(stage, broker).check();
        report.check("a retired broker's positions can be removed and restored", () -> retire(stage, broker));
    }

    private static void resizeTopic(Stage stage, Broker broker) throws Exception {
        String topic = "parcels";
        String group = "shipping";
        String reset = "tidemark offsets reset -g shipping -t parcels --execute ";
        OperatorTools tools = new OperatorTools(stage);
        broker.admin().createTopic(topic, 2);
        broker.admin().createGroup(group);
        broker.admin().commit(topic, group, 0, 0);
        broker.admin().commit(topic, group, 1, 0);
        stage.tidemark().awaitOffsets(broker, topic, group, Map.of(0, 0L, 1, 0L));
        broker.admin().createTopic(topic, 4);
        for (int queueId = 0; queueId < 4; queueId++) {
            send(broker, topic, queueId, 10);
        }

        requireText(tools.shell(reset + "--to-latest", 0), "no position yet in 2 queues", "also skips 20 messages");
        awaitValue("the offsets", () -> broker.admin().offsets(topic, group), Map.of(0, 10L, 1, 10L, 2, 10L, 3, 10L));

        broker.admin().createTopic(topic, 1);
        requireText(
                tools.shell(reset + "--to-earliest", 0), "no such readable queue: 3 positions", "repeats 10 messages");
        awaitValue("the offsets", () -> broker.admin().offsets(topic, group), Map.of(0, 0L, 1, 10L, 2, 10L, 3, 10L));
    }

    /** RocketMQ 4 notifies the consumer of a reset. RocketMQ 5 waits for a pull, which this consumer never sends. */
    private void skipPoison(Stage stage, Broker broker) throws Exception {
        String group = "ledger";
        String skip = ManualPage.read("docs/operating/troubleshooting.md")
                .command("--to-offset 111 --execute")
                .replace(ManualCommands.GROUP, group)
                .replace("111", Long.toString(POISON + 1));
        broker.admin().createGroup(group);
        broker.admin().commit(TOPIC, group, 0, 0);
        stage.nameServer().awaitMaster(TOPIC, broker);
        try (PoisonedConsumer consumer = new PoisonedConsumer(stage, TOPIC, group, POISON)) {
            awaitValue("the consumer has stopped pulling", consumer::hasStoppedPulling, true);
            stage.tidemark().awaitOffsets(broker, TOPIC, group, Map.of(0, POISON));
            awaitValue(
                    "Tidemark knows the consumer",
                    () -> stage.tidemark().client().lag().group(group).orElseThrow().positions().stream()
                            .anyMatch(position -> position.client().isPresent()),
                    true);

            OperatorTools.Output output = new OperatorTools(stage).shell(skip, 0);

            stage.report().note(output.err());
            if (release == Distribution.V4_9) {
                awaitValue("the consumer's last message", consumer::lastSeen, MESSAGES - 1);
                return;
            }
            requireText(output, "A reset is waiting", consumer.clientId());
            requireEqual("the consumer's last message", consumer.lastSeen(), POISON);
        }
        try (PoisonedConsumer restarted = new PoisonedConsumer(stage, TOPIC, group, POISON)) {
            awaitValue("the restarted consumer's last message", restarted::lastSeen, MESSAGES - 1);
        }
    }

    private static void retire(Stage stage, Broker broker) throws Exception {
        OperatorTools tools = new OperatorTools(stage);
        broker.admin().createGroup("returning");
        broker.admin().commit("parcels", "returning", 0, 1);
        broker.awaitOffsetFlush();
        broker.awaitOffsetFlush();
        broker.kill();
        awaitValue(
                "the broker is attached",
                () -> stage.tidemark().client().listBrokers().brokers().stream().anyMatch(BrokerStatus::attached),
                false);
        String before = positions(tools);

        String forget =
                printedCommand(tools.shell("tidemark offsets reset -g shipping -t parcels -b broker-a --to-latest", 1));
        String undo = printedCommand(tools.shell(forget + " --execute", 0));
        requireEqual("has positions", positions(tools).contains(broker.name()), false);
        tools.shell(undo + " --execute", 0);
        requireEqual("the positions", positions(tools), before);

        tools.shell(forget + " --execute", 0);
        broker.start();
        requireEqual("the returning broker's offsets", broker.admin().offsets("parcels", "returning"), Map.of(0, 1L));
    }

    /** Leaves out the column exportCheck, which has the time of the export. */
    private static String positions(OperatorTools tools) throws Exception {
        return tools.tidemark("offsets", "export", "-").replaceAll("(?m),[^,\\n]*$", "");
    }

    /** Returns the command that a message offers for copying. */
    private static String printedCommand(OperatorTools.Output output) {
        return output.err()
                .lines()
                .filter(line -> line.contains(": tidemark "))
                .map(line -> line.substring(line.indexOf(": tidemark ") + 2))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no command in " + output.err()));
    }

    private static void requireText(OperatorTools.Output output, String... texts) {
        for (String text : texts) {
            requireEqual("'" + text + "' in " + output.err(), output.err().contains(text), true);
        }
    }

    private static void send(Broker broker, String topic, int queueId, long count) throws IOException {
        for (int i = 0; i < count; i++) {
            broker.admin().send(topic, queueId, Map.of(), new byte[1]);
        }
        broker.awaitDispatched();
    }
}
