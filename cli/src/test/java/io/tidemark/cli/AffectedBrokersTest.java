package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.table.Claim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice of commands that change the positions of brokers with the broker plug-in. */
class AffectedBrokersTest {

    private static final String RESET = "offsets reset --group billing --topic orders --to-offset 0 --execute";

    private static final String OBSERVES = "broker-a only observes";

    @AutoClose
    private final TableNode node = new TableNode()
            .with("", "orders", "billing", 0, 100)
            .with("broker-b", "orders", "billing", 0, 50)
            .with("broker-c", "orders", "billing", 0, 50);

    private static Broker broker(String name, boolean attached) {
        return new Broker(name, name.equals(TableNode.BROKER), attached, "10.0.0.7:10911", 1, false, 41, 0, 0, 0);
    }

    private String messages(String line) {
        CommandRun result = run(line + " --explain --server " + node.address());
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.err();
    }

    @ParameterizedTest
    @CsvSource({
        "offsets reset --group billing --topic orders --to-offset 0, A reset reaches an attached broker",
        "offsets set --group billing --topic orders --queue 0 --offset 1, An attached broker gets the offsets",
        "offsets delete --group billing, An attached broker deletes its own copy",
        "groups delete billing, An attached broker deletes its own copy",
        "groups clone billing canary, A clone reaches an attached broker"
    })
    void thePlanStatesTheEffectOnAnAttachedBroker(String line, String effect) {
        assertThat(messages(line)).as("a node that rejects LIST_BROKERS").doesNotContain("ttached");

        node.lists(broker("broker-a", true), broker("uninvolved", true));

        assertThat(messages(line)).contains("Attached: broker-a. " + effect).doesNotContain("uninvolved", "Detached");
    }

    @ParameterizedTest
    @CsvSource({"offsets reset --group billing --topic orders --to-offset 0", "groups clone billing canary"})
    void thePlanPromisesNoTime(String line) {
        node.lists(broker("broker-a", true));

        assertThat(messages(line))
                .contains("Any running consumers follow later")
                .doesNotContain("second");
    }

    @ParameterizedTest
    @CsvSource({
        "offsets reset --group billing --topic orders --to-offset 0 --all-brokers",
        "offsets set --group billing --topic orders --queue 0 --offset 1",
        "offsets delete --group billing",
        "groups delete billing",
        "groups clone billing canary"
    })
    void aChangeOfAnObservingBrokerIsRejected(String line) {
        node.lists(broker("broker-a", true), broker("broker-b", true));
        node.objects(OBSERVES);

        assertRejectedBecauseBrokerAObserves(line);
    }

    @Test
    void anImportIsRejectedOnlyIfItWouldChangeAnObservingBroker(@TempDir Path directory) throws IOException {
        node.objects(OBSERVES);
        Path file = directory.resolve("offsets.csv");
        String otherBroker = "broker,topic,group,queueId,offset\nbroker-b,orders,billing,0,200\n";

        Files.writeString(file, otherBroker + ",orders,billing,0,101\n");
        assertRejectedBecauseBrokerAObserves("offsets import " + file);

        Files.writeString(file, otherBroker + ",orders,billing,0,100\n");
        assertThat(messages("offsets import " + file + " --execute")).contains("Committed 1 position");
    }

    @Test
    void aCloneIsRejectedEvenIfTheObservingBrokersCopyIsEqual() {
        node.with("", "orders", "canary", 0, 100).objects(OBSERVES);

        assertRejectedBecauseBrokerAObserves("groups clone billing canary");
    }

    private void assertRejectedBecauseBrokerAObserves(String line) {
        Map<PositionKey, Long> before = node.table();

        for (String mode : List.of(" --dry-run", " --execute")) {
            CommandRun result = node.run(line + " --explain" + mode);
            assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(result.err())
                    .contains("Nothing was changed: " + OBSERVES)
                    .doesNotContain("Attached:", "Add --execute");
        }
        assertThat(node.table()).isEqualTo(before);
    }

    @Test
    void aResetOnAnAttachedBrokerNeedsNoRestart() {
        node.lists(broker("broker-a", true));

        assertThat(messages(RESET)).contains("Reset at revision 101.").doesNotContain("Restart", "held");
    }

    @Test
    void aResetWithoutThePlugInNeedsARestart() {
        node.lists(broker("broker-a", true));

        assertThat(messages(RESET + " --broker broker-b"))
                .contains("The positions are held until a consumer reads them. Restart the consumers")
                .doesNotContain("Attached");
    }

    @Test
    void aResetOnMixedBrokersGivesAdviceForEachKind() {
        node.lists(broker("broker-a", true), broker("broker-b", false));

        assertThat(messages(RESET + " --all-brokers"))
                .contains(
                        "Attached: broker-a. A reset reaches",
                        "Detached: broker-b. A detached broker gets the change only when it attaches again.",
                        "On brokers without the broker plug-in, the positions are held");
    }

    @Test
    void anImportAsAResetOnAnAttachedBrokerNeedsNoRestart(@TempDir Path directory) throws IOException {
        node.lists(broker("broker-a", true));
        Path file = Files.writeString(
                directory.resolve("offsets.csv"), "topic,group,queueId,offset\norders,billing,0,200\n");

        assertThat(messages("offsets import " + file + " --reset --execute"))
                .contains("Attached: broker-a. A reset reaches", "Committed 1 position")
                .doesNotContain("Restart");
    }

    @Test
    void aLargeImportWaitsForAnAttachedBrokerToConfirmItsChanges(@TempDir Path directory) throws IOException {
        SlowBroker broker = new SlowBroker();
        node.serves(RequestCode.LIST_BROKERS, request -> broker.list());
        node.onCommit(broker::countUnseen);

        assertThat(messages("offsets import " + largeFile(directory) + " --execute"))
                .contains("Committed 30,000 positions");
        assertThat(broker.mostUnseen).hasValueBetween(1, Claim.UNSEEN_CHANGES_MAX);
    }

    @Test
    void anImportLeavesAResetThatWaitsOnAnAttachedBroker(@TempDir Path directory) throws IOException {
        node.lists(broker("broker-a", true));
        node.run("offsets reset --group billing --topic orders --queue 0 --to-offset 5 --execute");
        Path file = Files.writeString(
                directory.resolve("offsets.csv"), "topic,group,queueId,offset\norders,billing,0,200\n");
        CommandRun result = node.run("offsets import " + file + " --execute");

        assertThat(result.exitCode()).isOne();
        assertThat(result.err()).contains("holds 1 position", "--reset");
        assertThat(node.requests(RequestCode.COMMIT_OFFSETS)).isZero();
    }

    private static Path largeFile(Path directory) throws IOException {
        return Files.writeString(
                directory.resolve("offsets.csv"),
                IntStream.range(0, 30_000)
                        .mapToObj(i -> "orders,g" + i / 100 + "," + i % 100 + ",7\n")
                        .collect(Collectors.joining("", "topic,group,queueId,offset\n", "")));
    }

    /** An attached broker that confirms its changes only when the command polls again without a commit in between. */
    private final class SlowBroker {
        final AtomicInteger mostUnseen = new AtomicInteger();
        private int confirmed = node.size();
        private int listed = confirmed;

        byte[] list() {
            int positions = node.size();
            if (positions == listed) {
                confirmed = positions;
            }
            listed = positions;
            Broker state =
                    new Broker("broker-a", true, true, "10.0.0.7:10911", 1, false, 41, 0, 0, positions - confirmed);
            return new BrokerListBody(true, List.of(state)).encode();
        }

        void countUnseen() {
            mostUnseen.accumulateAndGet(node.size() - confirmed, Math::max);
        }
    }
}
