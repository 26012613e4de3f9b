package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The offsets commands without {@code --broker} in a cluster that has positions of several brokers. */
class SeveralBrokersTest {

    private final TableNode node = new TableNode()
            .with("", "orders", "billing", 0, 100)
            .with("broker-b", "orders", "billing", 0, 200)
            .with("broker-b", "orders", "billing", 1, 201)
            .with("broker-c", "orders", "billing", 0, 300)
            .with("broker-b", "refunds", "billing", 0, 7)
            .with("broker-b", "parcels", "shipping", 0, 50);

    @TempDir
    Path directory;

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get --group billing --topic orders",
                "reset --group billing --topic orders --shift -1",
                "reset --group billing --topic orders --to-offset 0 --execute",
                "delete --group billing --topic orders --execute",
                "delete --topic orders"
            })
    void namesTheBrokersLeftOutAndTheFlagThatIncludesThem(String words) {
        CommandRun result = command(words);

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("Left out: broker-b (2 positions), broker-c (1 position).", "--all-brokers");
        assertThat(node.offset("broker-b", "orders", "billing", 0)).isEqualTo(200);
        assertThat(command(words + " --broker " + TableNode.BROKER).err()).doesNotContain("Left out");
        assertThat(command(words + " --all-brokers").err()).doesNotContain("Left out");
    }

    @ParameterizedTest
    @CsvSource({
        "get --group shipping, 5",
        "reset --group shipping --all-topics --shift -1 --execute, 5",
        "delete --group shipping --execute, 0"
    })
    void pointsToAGroupThatExistsOnlyOnAnotherBroker(String words, int exitCode) {
        CommandRun result = command(words);

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.err()).contains("Left out: broker-b (1 position).");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--group shipping --topic parcels --queue 0 | group shipping, topic parcels, queue 0",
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
    void accountThatCannotListTheGroupMovesPositionsButMustNameTheBrokerToResetANewOne() {
        node.fail(RequestCode.DESCRIBE_GROUP, 0, ErrorKind.NO_PERMISSION);

        CommandRun moved = command("reset --group billing --topic orders --queue 0 --to-offset 1 --execute");
        assertThat(moved.err()).contains("other brokers could not be checked");
        assertThat(node.offset("", "orders", "billing", 0)).isEqualTo(1);

        CommandRun created = command("reset --group billing --topic orders --queue 1 --to-offset 1 --execute");
        assertThat(created.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(created.err()).contains("cannot check", "--broker");
        assertThat(node.offset("", "orders", "billing", 1)).isNull();

        CommandRun set = command("set --group billing --topic orders --queue 2 --offset 5 --execute");
        assertThat(set.err()).contains("other brokers could not be checked");
        assertThat(node.offset("", "orders", "billing", 2)).isEqualTo(5);
    }

    private CommandRun command(String words) {
        return run("offsets " + words + " --server " + node.address());
    }
}
