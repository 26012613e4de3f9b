package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkClient;
import java.io.File;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Spellings and shell habits that people bring from other tools. */
class TypedInputTest {

    @AutoClose
    private final TableNode node = new TableNode().with("", "orders", "billing", 0, 100);

    @Test
    void queueTakesRanges() {
        node.run("offsets set --group g --topic t --queue 1-3,7,2-2 --offset 5 --execute");

        assertThat(node.table().keySet())
                .filteredOn(key -> key.row().equals("t@g"))
                .extracting(key -> key.queueId())
                .containsExactlyInAnyOrder(1, 2, 3, 7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--shift -1", "--to-offset 5"})
    void aResetDoesNotLeaveOutAQueueThatWasNamed(String target) {
        node.with("broker-b", "orders", "shipping", 0, 100).with("broker-c", "orders", "shipping", 0, 100);
        var before = Map.copyOf(node.table());

        CommandRun result = node.run("offsets reset -g shipping -t orders -q 0,7 --execute " + target);

        assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(result.err()).contains("no position for --queue 7");
        assertThat(node.table()).isEqualTo(before);
    }

    @Test
    void aSetOfAMistypedGroupSuggestsTheGroup() {
        assertThat(node.run("offsets set -g biling -t orders -q 0 --offset 5").err())
                .contains("Did you mean the group billing?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3-0", "0-", "0-65536", "0-99999999999", "1-2-3", "-1"})
    void badRangeIsNamed(String range) {
        CommandRun result = node.run("offsets get --group g --topic t --queue=" + range);

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).contains("--queue", "'" + range + "', expected a queue id from 0 to 65535");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o json", "-ojson", "-o JSON"})
    void outputHasAShortName(String option) {
        assertThat(node.run("groups list " + option)).isEqualTo(node.run("groups list --output json"));
    }

    @Test
    void takesTheOptionNamesOfMqadminAndKafka() {
        String server = " --server " + node.address();

        CommandRun plan = run("offsets reset -g billing -t orders -b broker-a -q 0 --shift-by -1 --dry-run" + server);

        assertThat(plan.exitCode()).as(plan.err()).isZero();
        assertThat(plan).isEqualTo(run("offsets reset --group billing --topic orders --shift -1" + server));
    }

    @Test
    void everyCommandHasTheSameShortNames() {
        PrintWriter unused = new PrintWriter(Writer.nullWriter());
        Map<String, String> shortNames = Map.of("--group", "-g", "--topic", "-t", "--broker", "-b", "--queue", "-q");

        assertThat(options(TidemarkCommand.commandLine(new Terminal(unused, unused, false, Map.of()))))
                .filteredOn(option -> shortNames.containsKey(option.longestName()))
                .isNotEmpty()
                .allSatisfy(
                        option -> assertThat(option.shortestName()).isEqualTo(shortNames.get(option.longestName())));
    }

    private static Stream<OptionSpec> options(CommandLine command) {
        return Stream.concat(
                command.getCommandSpec().options().stream(),
                command.getSubcommands().values().stream().flatMap(TypedInputTest::options));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run --execute", "--execute --dry-run"})
    void aDryRunIsNeverExecuted(String options) {
        CommandRun result = node.run("groups delete billing " + options);

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).contains("--dry-run and --execute are mutually exclusive");
        assertThat(node.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-t orders:0,1               | --topic orders --queue 0,1",
                "-t orders -b 10.0.0.7:10911 | expected a broker's name"
            })
    void aValueInAnotherToolsFormGetsTheRightForm(String options, String form) {
        CommandRun result = node.run("offsets reset -g billing --shift 1 " + options);

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).contains(form);
    }

    @Test
    void semicolonsSeparateServers() throws Exception {
        try (TableNode other = new TableNode()) {
            String both = node.address() + ";" + other.address() + ";";

            assertThat(run("cluster status --server " + both).out()).contains(node.address(), other.address());
            assertThat(run(Map.of("TIDEMARK_SERVERS", both), "cluster status").out())
                    .contains(node.address(), other.address());
            try (TidemarkClient client = TidemarkClient.builder().servers(both).build()) {
                assertThat(client.clusterStatus().nodes()).hasSize(2);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ofsets get --group g       | 'tidemark offsets'",
                "group list                 | 'tidemark groups'",
                "offsets rest --group g     | 'tidemark offsets reset'",
                "cluster stauts             | 'tidemark cluster status'",
                "groups desc billing        | 'tidemark groups describe'",
                "list                       | 'tidemark groups list' or 'tidemark bookmarks list' or 'tidemark brokers list' or 'tidemark member list'",
                "offsets get --gruop g      | '--group'",
                "offsets delete --all-broker | '--all-brokers'",
                "offsets reset -g g -t t -s now | '--to-datetime'",
                "offsets reset -g g --to-current | '--shift 0'",
                "offsets reset -g g --offset 5 | '--to-offset'",
                "offsets reset -g g --shift 1 --export | '--output csv'",
                "offsets get -n ns1:9876    | '--server'",
                "groups list --bootstrap-server=k:9092 | '--server'",
                "offsets get --consumerGroup g | '--group'",
                "offsets set --ofset 1      | '--offset'"
            })
    void mistypedWordGetsASuggestion(String line, String meant) {
        CommandRun result = run(line);

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).contains("Did you mean " + meant + "?");
    }

    @Test
    void wordThatResemblesNothingGetsTheListOfCommands() {
        assertThat(run("frobnicate").err())
                .doesNotContain("Did you mean")
                .contains("tidemark has scan, status, groups");
    }

    @Test
    void readerThatExitsEarlyIsNoError() throws Exception {
        for (int queue = 1; queue < 3_000; queue++) {
            node.with("", "orders", "billing", queue, 1); // more output than a pipe buffers
        }
        Process process = describe().start();
        process.getInputStream().close();

        assertThat(new String(process.getErrorStream().readAllBytes(), UTF_8)).doesNotContain("tidemark:");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void fullDiskIsAnError() throws Exception {
        Process process = describe().redirectOutput(new File("/dev/full")).start();

        assertThat(new String(process.getErrorStream().readAllBytes(), UTF_8)).contains("could not be written");
        assertThat(process.waitFor()).isEqualTo(ExitCode.FAILED);
    }

    private ProcessBuilder describe() {
        return new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                TidemarkMain.class.getName(),
                "groups",
                "describe",
                "billing",
                "--answer-timeout=60",
                "--server=" + node.address());
    }
}
