package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.RequestCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves offsets from a broker's file into a cluster and back, and restores parts of a backup. */
class OffsetMigrationTest {

    private static final String BROKER_FILE = """
            {"dataVersion":{"counter":9000000000000,"stateVersion":3,"timestamp":1},
             "lmqOffsetTable":{"%LMQ%device@%LMQ%reader":17},
             "offsetTable":{
               "orders@moved":{0:100},"orders@stayed":{0:150},"orders@newer":{0:30},"orders@cache@broadcast":{0:118}}}""";

    @AutoClose
    private final TableNode node = new TableNode();

    @TempDir
    Path directory;

    @Test
    void aBrokersFileWithBroadcastAndLmqRowsIsHealthy() throws IOException {
        Path file = write(BROKER_FILE);

        for (CommandRun result : new CommandRun[] {run("verify " + file), command("import " + file + " --execute")}) {
            assertThat(result.exitCode()).as(result.err()).isZero();
            assertThat(result.err())
                    .contains("left to the broker", "orders@cache@broadcast", "%LMQ%device@%LMQ%reader");
        }
        assertThat(node.table()).hasSize(3);
    }

    @Test
    void importsPopRetryTopicsAndLongGroups() throws IOException {
        String group = "g".repeat(255);
        Path file =
                write("{\"offsetTable\":{\"%RETRY%billing+orders@billing\":{0:3},\"orders@" + group + "\":{0:120}}}");

        assertThat(command("import " + file + " --execute").exitCode()).isZero();
        assertThat(node.offset("", "%RETRY%billing+orders", "billing", 0)).isEqualTo(3);
        assertThat(node.offset("", "orders", group, 0)).isEqualTo(120);
    }

    @Test
    void mergeKeepsGroupsThatStayedWithTheBroker() throws IOException {
        node.with("", "orders", "moved", 0, 200)
                .with("", "orders", "stayed", 0, 100)
                .with("broker-b", "orders", "moved", 0, 999);

        String export = " --broker " + TableNode.BROKER + " --merge " + write(BROKER_FILE);
        CommandRun result = command("export - --group moved" + export);

        JsonNode merged = json(result.out());
        assertThat(merged.get("offsetTable")).isEqualTo(json("""
                {"orders@moved":{"0":200},"orders@stayed":{"0":150},"orders@newer":{"0":30},
                 "orders@cache@broadcast":{"0":118}}"""));
        assertThat(merged.get("lmqOffsetTable")).isEqualTo(json("{\"%LMQ%device@%LMQ%reader\":17}"));
        assertThat(merged.at("/dataVersion/counter").longValue()).isEqualTo(9_000_000_000_001L);
        assertThat(merged.at("/dataVersion/stateVersion").longValue()).isEqualTo(3);
        assertThat(result.err()).contains("1 position added or changed (groups: moved)");
    }

    @Test
    void mergeOfAllGroupsMovesNoOffsetOfTheBroker() throws IOException {
        node.with("", "orders", "stayed", 0, 100)
                .with("", "orders", "newer", 0, 1_000)
                .with("", "orders", "moved", 1, 7);

        CommandRun result = command("export - --merge " + write(BROKER_FILE));

        JsonNode table = json(result.out()).get("offsetTable");
        assertThat(table.at("/orders@stayed/0").longValue()).isEqualTo(150);
        assertThat(table.at("/orders@newer/0").longValue()).isEqualTo(30);
        assertThat(table.at("/orders@moved/1").longValue()).isEqualTo(7);
        assertThat(result.err()).contains("for 2 positions (groups: newer, stayed)");
    }

    @Test
    void mergeRequiresTheBrokerIfTheGroupHasSeveral() throws IOException {
        node.with("", "orders", "moved", 0, 200).with("broker-b", "orders", "moved", 0, 50);

        CommandRun result = command("export - --group moved --merge " + write(BROKER_FILE));

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("broker-b (1 position)", "with --broker");
    }

    @Test
    void mergeOfAGroupTakesItsLowerOffsetsAndNoOtherGroup() throws IOException {
        node.with("", "orders", "moved", 0, 40).with("", "orders", "stayed", 0, 900);
        Path file = write(BROKER_FILE);

        CommandRun result = command("export " + file + " --overwrite --group moved --merge " + file);

        assertThat(result.exitCode()).as(result.err()).isZero();
        JsonNode table = json(Files.readString(file)).get("offsetTable");
        assertThat(table.at("/orders@moved/0").longValue()).isEqualTo(40);
        assertThat(table.at("/orders@stayed/0").longValue()).isEqualTo(150);
    }

    @Test
    void mergeKeepsAPendingReset() throws IOException {
        node.with("", "orders", "moved", 0, 200);
        command("reset --group moved --topic orders --to-offset 10 --execute");

        JsonNode merged = json(command("export - --merge " + write(BROKER_FILE)).out());

        assertThat(merged.at("/offsetTable/orders@moved/0").longValue()).isEqualTo(10);
    }

    @Test
    void mergeWritesNothingFromACorruptFileOrInAnotherFormat() throws IOException {
        node.with("", "orders", "moved", 0, 200);
        Path merged = directory.resolve("merged.json");
        String export = "export " + merged + " --merge " + write(BROKER_FILE.substring(0, 150));

        CommandRun corrupt = command(export);

        assertThat(corrupt.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(corrupt.err()).contains("corrupt; use the .bak", "Nothing was written");
        assertThat(command(export + " --format csv").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(merged).doesNotExist();
    }

    @Test
    void importSelectsByGroupAndTopic() throws IOException {
        Path file = write("broker,topic,group,queueId,offset\n,t,g,0,1\nb,t,g,0,2\n,u,g,0,3\n,t,h,0,4\n");

        assertThat(command("import " + file + " --group G --execute").exitCode())
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(command("import " + file + " --group g --topic t --execute").exitCode())
                .isZero();
        assertThat(node.table())
                .isEqualTo(Map.of(PositionKey.of("", "t", "g", 0), 1L, PositionKey.of("b", "t", "g", 0), 2L));
    }

    @Test
    void importWithResetReplacesAnEarlierReset() throws IOException {
        node.with("", "orders", "moved", 0, 100);
        command("reset --group moved --topic orders --to-offset 5000 --execute");
        String restore = "import " + write(BROKER_FILE) + " --group moved --execute";

        assertThat(command(restore + " --allow-backwards").err()).contains("Add --reset");
        assertThat(command(restore + " --reset").err()).contains("--allow-backwards");
        assertThat(node.offset("", "orders", "moved", 0)).isEqualTo(5_000);

        assertThat(command(restore + " --reset --allow-backwards").exitCode()).isZero();
        assertThat(node.offset("", "orders", "moved", 0)).isEqualTo(100);
        assertThat(node.holds("", "orders", "moved", 0)).isTrue();
    }

    @Test
    void importOverManyHeldGroupsReadsTheHistoryOnce() throws IOException {
        List<String> groups = IntStream.range(0, 300).mapToObj(i -> "g" + i).toList();
        Function<Integer, String> csv = offset -> groups.stream()
                .map(group -> ",t," + group + ",0," + offset + "\n")
                .collect(Collectors.joining("", "broker,topic,group,queueId,offset\n", ""));
        assertThat(command("import " + write(csv.apply(2)) + " --reset --execute")
                        .exitCode())
                .isZero();
        List<EventsBody.Event> newestFirst = Stream.concat(
                        Stream.of(event(9, "RESET", "g7")), groups.stream().map(group -> event(8, "IMPORT", group)))
                .toList();
        node.serves(RequestCode.READ_HISTORY, request -> new EventsBody(newestFirst, 1, true, "").encode());
        Path file = write(csv.apply(3));
        long readsBefore = node.requests(RequestCode.READ_HISTORY);

        assertThat(command("import " + file).err()).contains("holds 1 position: t@g7 queue 0");

        // The other read checks that the import can be undone.
        assertThat(node.requests(RequestCode.READ_HISTORY) - readsBefore).isEqualTo(2);
    }

    private static EventsBody.Event event(long revision, String kind, String group) {
        return new EventsBody.Event(
                revision,
                1,
                kind,
                "",
                "",
                "",
                0,
                0,
                1,
                List.of(new EventsBody.Change("", "t", group, 0, 1, 2)),
                "",
                group);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "rocketmq", "tidemark"})
    void exportCanBePipedIntoImport(String format) throws IOException {
        node.with("", "orders", "billing", 0, 100).with("", "orders", "billing", 1, 200);
        CommandRun exported = command("export - --format " + format);
        assertThat(exported.err()).contains("Wrote 2 positions to standard output");

        InputStream standardInput = System.in;
        try (TableNode other = new TableNode()) {
            other.belongsTo("another");
            System.setIn(new ByteArrayInputStream(exported.out().getBytes(UTF_8)));
            CommandRun imported = other.run("offsets import - --execute");

            assertThat(imported.exitCode()).as(imported.err()).isZero();
            assertThat(other.table()).isEqualTo(node.table());
        } finally {
            System.setIn(standardInput);
        }
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("input"), text);
    }

    private static JsonNode json(String text) throws IOException {
        return new JsonMapper().readTree(text);
    }

    private CommandRun command(String words) {
        return node.run("offsets " + words);
    }
}
