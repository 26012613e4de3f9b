package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.JavaProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the jars that {@code scripts/dev/examples} has built from {@code examples/}, against real nodes and a real broker. */
@Tag("slow")
@ExtendWith(Deployment.Shared.class)
@EnabledIfSystemProperty(
        named = ExamplesTest.JARS,
        matches = ".+",
        disabledReason = "scripts/test --all builds the examples")
class ExamplesTest {

    static final String JARS = "tidemark.test.examples";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Deployment deployment;

    ExamplesTest(Deployment deployment) {
        this.deployment = deployment;
    }

    @Test
    void clientExampleContinuesWhereItsLastRunEnded() throws Exception {
        assertThat(export()).containsExactly("record 0", "record 1", "record 2");
        assertThat(export()).containsExactly("record 3", "record 4", "record 5");
        assertThat(offset(deployment.client().key("records", "export", 0))).hasValue(6L);
    }

    @Test
    void springExampleMigratesARunningGroupAndResumesAtTidemarksOffset() throws Exception {
        PositionKey key = PositionKey.of(RocketMqCluster.BROKER, "purchases", "invoicing", 0);
        deployment.rocketMq().createTopic("purchases", 1);
        MessageQueue queue = new MessageQueue("purchases", RocketMqCluster.BROKER, 0);
        RocketMqCluster rocketMq = deployment.rocketMq();
        List<String> earlier = rocketMq.send(queue, 2);
        try (PushGroup stock = new PushGroup(rocketMq.nameServerAddress(), "invoicing", "purchases", () -> null)) {
            stock.start("a");
            TwinGroups.await("the group commits to the broker").until(() -> {
                stock.rebalance(List.of(queue));
                stock.persist();
                return rocketMq.brokerOffset("invoicing", queue) == 2;
            });
            assertThat(stock.consumed().all()).containsExactlyInAnyOrderElementsOf(earlier);
        }
        List<String> purchases = rocketMq.send(queue, 3);

        assertThat(billUntil(key, 5)).containsExactlyInAnyOrderElementsOf(purchases);

        // The broker knows nothing of this reset.
        deployment.client().reset(List.of(new Position(key, 4)));
        assertThat(billUntil(key, 5)).containsExactly(purchases.get(2));
    }

    private List<String> export() throws InterruptedException {
        try (JavaProcess job = start("client", servers())) {
            assertThat(job.awaitExit()).as("%s", job.printed()).isZero();
            return printedAfter("exported ", job);
        }
    }

    private List<String> billUntil(PositionKey key, long end) throws InterruptedException {
        List<String> arguments = List.of(
                "--tidemark.servers=" + String.join(",", servers()),
                "--rocketmq.name-server=" + deployment.rocketMq().nameServerAddress());
        try (JavaProcess billing = start("spring", arguments)) {
            billing.await("the example commits offset " + end, () -> offset(key).equals(Optional.of(end)));
            billing.stop();
            return printedAfter("billed ", billing);
        }
    }

    private JavaProcess start(String example, List<String> arguments) {
        String jar = Path.of(System.getProperty(JARS), example + "-example.jar").toString();
        List<String> command = new ArrayList<>(List.of("-jar", jar));
        command.addAll(arguments);
        return JavaProcess.start(directory, jar, command);
    }

    private List<String> servers() {
        return deployment.nodes().nodes().stream()
                .map(node -> node.address().toString())
                .toList();
    }

    private Optional<Long> offset(PositionKey key) throws TidemarkException {
        return deployment.client().fetch(key).offset();
    }

    private static List<String> printedAfter(String prefix, JavaProcess process) {
        return process.printed().stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
