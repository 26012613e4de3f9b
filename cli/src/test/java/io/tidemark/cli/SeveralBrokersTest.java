package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The offsets commands without {@code --broker} in a cluster that has positions of several brokers. */
class SeveralBrokersTest {

    @AutoClose
    private final TableNode node = new TableNode()
            .with("", "orders", "billing", 0, 100)
            .with("broker-b", "orders", "billing", 0, 200)
            .with("broker-b", "orders", "billing", 1, 201)
            .with("broker-c", "orders", "billing", 0, 300)
            .with("broker-b", "refunds", "billing", 0, 7)
            .with("broker-b", "parcels", "shipping", 0, 50);

    @TempDir
    Path directory;

    @Test
    void getNamesTheBrokersLeftOutAndTheFlagThatIncludesThem() {
        String words = "get --group billing --topic orders";

        assertThat(command(words).err())
                .contains("Left out: broker-b (2 positions), broker-c (1 position).", "--all-brokers");
        assertThat(command(words + " --broker " + TableNode.BROKER).err()).doesNotContain("Left out");
        assertThat(command(words + " --all-brokers").err()).doesNotContain("Left out");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get --group shipping",
                "get --group shipping --topic parcels --queue 0",
                "reset --group shipping --all-topics --shift -1",
                "reset --group shipping --topic parcels --to-offset 0",
                "reset --group shipping --topic parcels --queue 0,1 --to-offset 0",
                "set --group shipping --topic parcels --queue 0 --offset 1"
            })
    void coversTheOnlyBrokerThatHasAMatchingPosition(String words) {
        CommandRun result = command(words + (words.startsWith("get") ? "" : " --explain"));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).isEqualTo(command(words + " --broker broker-b").out());
        assertThat(result.err()).contains("This covers broker-b (1 position).").doesNotContain("Left out");
        assertThat(command(words + " --broker " + TableNode.BROKER).out()).doesNotContain("broker-b");
    }

    @Test
    void getAndResetCoverAllMatchingBrokersButSetNeedsOne() {
        node.with("broker-c", "parcels", "shipping", 0, 60);
        String names = " --group shipping --topic parcels ";

        assertThat(command("get" + names).out()).contains("broker-b", "broker-c");
        assertThat(command("get" + names + "--queue 0,1").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(command("set" + names + "--queue 0 --offset 1 --execute").err())
                .contains("exists on broker-b, broker-c, but not");
        assertThat(command("reset" + names + "--shift -1 --execute --explain").err())
                .contains("This covers broker-b (1 position), broker-c (1 position).");

        assertThat(node.offset("broker-b", "parcels", "shipping", 0)).isEqualTo(49);
        assertThat(node.offset("broker-c", "parcels", "shipping", 0)).isEqualTo(59);
    }

    @Test
    void aPlanCountsTheMessagesThatItSkipsAndRepeats() {
        String reset = "reset --group billing --topic orders --all-brokers ";

        assertThat(command(reset + "--to-offset 200").err())
                .contains("This skips 100 messages and repeats 101 messages.");
        assertThat(command(reset + "--shift 1000").err()).contains("This skips 4,000 messages.");
        assertThat(command(reset + "--to-offset " + Long.MAX_VALUE).err()).contains("skips 9,223,372,036,854,775,807");
        assertThat(command(reset + "--shift 0").err()).doesNotContain("skips", "repeats");
        assertThat(command("set --group billing --topic orders --queue 0 --offset 99")
                        .err())
                .contains("This repeats 1 message.");
    }

    @Test
    void deleteOnlyPointsToAGroupThatExistsOnAnotherBroker() {
        CommandRun result = command("delete --group shipping --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(result.err()).contains("Left out: broker-b (1 position).", "Nothing was deleted");
        assertThat(node.offset("broker-b", "parcels", "shipping", 0)).isEqualTo(50);
    }

    @Test
    void importRejectsPositionsThatWouldShadowThoseOfAnotherBroker() throws IOException {
        Path file =
                Files.writeString(directory.resolve("to.csv"), "topic,group,queueId,offset\nparcels,shipping,0,1\n");

        assertThat(command("import " + file + " --execute").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(node.offset("", "parcels", "shipping", 0)).isNull();
        assertThat(command("import " + file + " --broker broker-b --allow-backwards")
                        .exitCode())
                .isZero();
        assertThat(command("import " + file + " --broker brokerb").err()).contains("Did you mean broker-b?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "offsets reset --group billing --topic orders --queue 0 --to-offset 1",
                "offsets set --group billing --topic orders --queue 0 --offset 1",
                "offsets get --group billing",
                "offsets delete --group billing",
                "offsets export -",
                "groups clone billing canary"
            })
    void warnsOfAnUnknownBroker(String words) {
        String line = words + " --server " + node.address() + " --broker ";
        node.lists(new Broker("claimed", false, false, "127.0.0.1:1", 1, false, 41, 0, 0, 0));

        assertThat(run(line + "borker-c").err())
                .containsOnlyOnce("Warning: broker borker-c is unknown")
                .contains("Did you mean broker-c?");
        for (String known : new String[] {"broker-c", "claimed", TableNode.BROKER}) {
            assertThat(run(line + known).err()).doesNotContain("Warning");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--group billing --topic orders --queue 0,1 | group billing, topic orders, queue 1",
                "--group billing --topic refunds --queue 5  | group billing, topic refunds",
                "--group shipping --topic letters --queue 0 | group shipping"
            })
    void neverCreatesAPositionThatShadowsOneOnAnotherBroker(String position, String scope) {
        Map<?, ?> before = node.table();
        for (String change : new String[] {"reset --to-offset 1 ", "set --offset 1 "}) {
            CommandRun result = command(change + position + " --execute");

            assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(result.err()).contains(scope + " exists on broker-b, but not", "--broker " + TableNode.BROKER);
        }
        assertThat(node.table()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void fileWithoutBrokersCreatesNoShadowEither(int otherGroups) throws IOException {
        String others = IntStream.range(0, otherGroups)
                .mapToObj(i -> "orders,group-" + i + ",0,1\n")
                .collect(Collectors.joining());
        Path file = Files.writeString(
                directory.resolve("to.csv"), "topic,group,queueId,offset\n" + others + "parcels,shipping,0,1\n");

        assertThat(command("reset --execute --from-file " + file).err()).contains("exists on broker-b, but not");
        assertThat(node.requests(RequestCode.RESET_OFFSETS)).isZero();

        command("reset --execute --broker broker-b --from-file " + file);
        assertThat(node.offset("broker-b", "parcels", "shipping", 0)).isEqualTo(1);
    }

    @Test
    void exportForTheDefaultBrokerNamesTheBrokersLeftOut() {
        CommandRun result = command("export - --format rocketmq --group billing");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("Left out: broker-b (3 positions), broker-c (1 position).", "--broker NAME");
    }

    @Test
    void createsPositionsOfANewGroupAndOnANamedBroker() {
        command("reset --group audit --topic orders --queue 0 --to-offset 1 --execute");
        command("reset --group shipping --topic parcels --queue 0 --to-offset 2 --execute --broker "
                + TableNode.BROKER);

        assertThat(node.offset("", "orders", "audit", 0)).isEqualTo(1);
        assertThat(node.offset("", "parcels", "shipping", 0)).isEqualTo(2);
    }

    @Test
    void accountThatCannotListMustNameTheBrokerToResetANewPosition() {
        node.fail(RequestCode.DESCRIBE_GROUP, 0, ErrorKind.NO_PERMISSION);

        CommandRun moved = command("reset --group billing --topic orders --queue 0 --to-offset 1 --execute --explain");
        assertThat(moved.err()).contains("other brokers could not be checked");
        assertThat(node.offset("", "orders", "billing", 0)).isEqualTo(1);

        CommandRun created = command("reset --group billing --topic orders --queue 1 --to-offset 1 --execute");
        assertThat(created.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(created.err()).contains("cannot check", "--broker");
        assertThat(node.offset("", "orders", "billing", 1)).isNull();

        CommandRun set = command("set --group billing --topic orders --queue 2 --offset 5 --execute --explain");
        assertThat(set.err()).contains("other brokers could not be checked");
        assertThat(node.offset("", "orders", "billing", 2)).isEqualTo(5);
    }

    private CommandRun command(String words) {
        return node.run("offsets " + words);
    }
}
