package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.client.OffsetSelection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Runs the commands of the README and of {@code docs/using}, in their order, and requires each to succeed and each reset
 * to move the broker's positions. Only the example revision and the example times are replaced, and the steps between
 * the commands are taken: groups are created, an export is edited, and a broker's file gets its {@code --broker}.
 */
record ManualCommands(Stage stage, Broker broker) {
    static final String TOPIC = "orders";
    static final String GROUP = "billing";

    private static final String EXAMPLE_REVISION = "\\b48211\\b";
    private static final String EXAMPLE_TIME = "2026-12-01T14:00:00Z|'90m ago'";
    private static final String EXAMPLE_IDLE = "--idle 30d";

    private static final String BROKER_FILE = "consumerOffset.json";
    private static final long OFFSET = 1_100;

    /** Requires a topic with one queue of more than 1,100 messages. */
    void check() throws IOException, InterruptedException, TidemarkException {
        for (String group : List.of(GROUP, "search", "billing-canary", "test-abandoned")) {
            broker.admin().createGroup(group);
        }
        broker.admin().commit(TOPIC, "test-abandoned", 0, 0);
        OperatorTools tools = new OperatorTools(stage);
        // The pages describe a running site. For its first 15 s, a lone broker has the verdict UNKNOWN.
        tools.tidemark("brokers", "check", "--wait", "1m");
        for (ManualPage page : ManualPage.forUsers()) {
            long revision = prepare();
            if (page.commands().stream().anyMatch(command -> command.contains(BROKER_FILE))) {
                broker.awaitOffsetFlush();
                Files.copy(
                        broker.offsetFile(),
                        stage.directory().resolve(BROKER_FILE),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            String time = Instant.now().toString();
            for (String command : page.commands()) {
                String line = command.replaceAll(EXAMPLE_REVISION, Long.toString(revision))
                        .replaceAll(EXAMPLE_TIME, time)
                        .replace(EXAMPLE_IDLE, "--idle 1s")
                        .replace("import " + BROKER_FILE, "import --broker " + broker.name() + " " + BROKER_FILE);
                stage.report().check(page.name() + ": " + command, () -> {
                    OperatorTools.Output output = tools.shell(line, 0);
                    if (line.startsWith("tidemark offsets reset")) {
                        requireEqual(
                                "names the broker in " + output, output.out().contains(broker.name()), true);
                        Map<Integer, Long> stored = stage.tidemark().offsets(broker, TOPIC, GROUP);
                        Tidemark.awaitValue(
                                "the broker's offsets", () -> broker.admin().offsets(TOPIC, GROUP), stored);
                    }
                });
                // A page's examples are independent, so the later ones need what this one has deleted.
                if (line.startsWith("tidemark bookmarks delete")) {
                    tools.shell(page.command("bookmarks create"), 0);
                } else if (line.startsWith("tidemark offsets export offsets.csv")) {
                    Path export = stage.directory().resolve("offsets.csv");
                    Files.writeString(
                            export, Files.readString(export).replace(",test-abandoned,0,0,", ",test-abandoned,0,1,"));
                } else if (line.contains(" delete ")) {
                    prepare();
                }
            }
        }
    }

    /** Gives the group its only position and a change to undo, and returns that change's revision. */
    private long prepare() throws IOException, TidemarkException {
        PositionKey key = PositionKey.of(broker.name(), TOPIC, GROUP, 0);
        stage.tidemark().client().delete(OffsetSelection.ofGroup(GROUP).onBroker(""));
        stage.tidemark().client().reset(List.of(new Position(key, OFFSET - 1)));
        long revision = stage.tidemark()
                .client()
                .reset(List.of(new Position(key, OFFSET)))
                .revision();
        Tidemark.awaitValue("the broker's offsets", () -> broker.admin().offsets(TOPIC, GROUP), Map.of(0, OFFSET));
        return revision;
    }
}
