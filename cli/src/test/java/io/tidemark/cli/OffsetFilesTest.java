package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Export and import, whose files are each other's. */
class OffsetFilesTest {

    private static final Path GOLDEN = Path.of("../table/src/test/resources/golden");

    @AutoClose
    private final TableNode node = new TableNode();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"csv", "tidemark"})
    void exportCanBeImportedIntoAnotherCluster(String format) throws IOException {
        fill();
        Path file = directory.resolve("offsets");
        CommandRun exported = command("export " + file + " --format " + format);
        assertThat(exported.exitCode()).isZero();
        assertThat(exported.err()).contains("Wrote 4 positions to " + file);

        try (TableNode other = new TableNode()) {
            other.belongsTo("another");
            CommandRun imported = other.run("offsets import " + file + " --execute");
            assertThat(imported.exitCode()).as(imported.err()).isZero();
            assertThat(imported.err()).contains("Committed 4 positions, the last of them at revision 101");
            assertThat(other.table()).isEqualTo(node.table());
        }
        assertThat(directory).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void exportForABrokerUsesKeysWithoutTheBrokerName() throws IOException {
        fill();
        Path file = directory.resolve("consumerOffset.json");
        assertThat(command("export " + file + " --format rocketmq --broker broker-b")
                        .exitCode())
                .isZero();

        assertThat(Files.readString(file))
                .contains("\"orders@billing\":{\"0\":50}")
                .doesNotContain("broker-b");
        CommandRun verified = run("verify " + file + " --output csv");
        assertThat(verified.exitCode()).isZero();
        assertThat(verified.out()).contains(",RocketMQ,,,,,,1,");

        try (TableNode other = new TableNode()) {
            other.belongsTo("another");
            other.run("offsets import " + file + " --broker broker-b --execute");
            assertThat(other.offset("broker-b", "orders", "billing", 0)).isEqualTo(50);
        }
    }

    @Test
    void exportInTidemarkFormatPassesVerify() {
        fill();
        Path file = directory.resolve("consumerOffset.json");
        command("export " + file + " --format tidemark");

        CommandRun verified = run("verify " + file + " --output json");
        assertThat(verified.exitCode()).isZero();
        assertThat(verified.out())
                .contains("\"writtenBy\":\"Tidemark\"")
                .contains("\"nodeId\":\"export\"")
                .contains("\"index\":100,\"term\":2")
                .contains("\"positions\":4");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"42|0|1 backwards", "4.5|1|expected a whole number", "-3|1|is invalid", "4 2|1|is not valid JSON"})
    void anEditedTidemarkFileIsImportedOnRequest(String offset, int exitCode, String message) throws IOException {
        fill();
        Path file = directory.resolve("consumerOffset.json");
        command("export " + file + " --format tidemark");
        Files.writeString(file, Files.readString(file).replace("{\"0\":50}", "{\"0\":" + offset + "}"));
        String line = "import " + file + " --allow-backwards --execute";
        CommandRun rejected = command(line);
        assertThat(rejected.exitCode()).isOne();
        assertThat(rejected.err()).contains("offsets import --edited");

        CommandRun result = command(line + " --edited");

        assertThat(result.err()).contains(message);
        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(node.offset("broker-b", "orders", "billing", 0)).isEqualTo(exitCode == 0 ? 42 : 50);
    }

    @Test
    void exportInTidemarkFormatMarksHeldPositions() throws IOException {
        fill();
        command("reset --group audit --topic orders --to-offset 9 --execute");
        Path file = directory.resolve("consumerOffset.json");
        command("export " + file + " --format tidemark");

        assertThat(Files.readString(file)).contains("\"held\":{\n\"orders@audit\":{\"0\":9}");
        assertThat(run("verify " + file).exitCode()).isZero();
    }

    @Test
    void exportOfAGroupContainsNoOtherGroup() throws IOException {
        fill();
        Path file = directory.resolve("offsets.csv");
        command("export " + file + " --group audit");

        assertThat(Files.readString(file))
                .matches("broker,topic,group,queueId,offset,exportCheck\n,orders,audit,0,1,x[0-9a-f]{28}\n");
    }

    @Test
    void aWholeTableIsReadOnce() {
        fill();
        command("export " + directory.resolve("offsets.csv"));

        assertThat(node.requests(RequestCode.LIST_OFFSETS)).isEqualTo(1);
        assertThat(node.requests(RequestCode.DESCRIBE_GROUP)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocketmq", "tidemark"})
    void exportHasACurrentDataVersion(String format) throws IOException {
        fill();
        long began = System.currentTimeMillis();
        Path file = directory.resolve("consumerOffset.json");
        command("export " + file + " --format " + format);

        JsonNode version = new JsonMapper().readTree(file.toFile()).get("dataVersion");
        assertThat(version.get("counter").longValue()).isGreaterThanOrEqualTo(began);
        assertThat(version.get("timestamp").longValue()).isGreaterThanOrEqualTo(began);
    }

    @Test
    void defaultBrokerCanBeNamedInFilesAndOptions() throws IOException {
        fill();
        Path file = directory.resolve("own.json");
        command("export " + file + " --format rocketmq --broker " + TableNode.BROKER);
        try (TableNode other = new TableNode()) {
            other.belongsTo("another");
            String server = " --execute --server " + other.address();
            run("offsets import " + file + " --broker " + TableNode.BROKER + server);
            assertThat(other.table()).hasSize(3).containsEntry(PositionKey.of("", "orders", "audit", 0), 1L);

            run("offsets import " + csv(TableNode.BROKER + ",orders,audit,0,2") + server);
            assertThat(other.offset("", "orders", "audit", 0)).isEqualTo(2);
            assertThat(run("offsets import " + csv(",orders,audit,0,3", TableNode.BROKER + ",orders,audit,0,4")
                                    + server)
                            .err())
                    .contains("line 3: duplicate of a position on an earlier line");
        }
    }

    @Test
    void exportReplacesAFileOnlyOnRequest() throws IOException {
        Path file = Files.writeString(directory.resolve("offsets.csv"), "precious");
        CommandRun rejected = command("export " + file);

        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).contains("--overwrite");
        assertThat(file).hasContent("precious");
        assertThat(command("export " + file + " --overwrite").exitCode()).isZero();
        assertThat(Files.readString(file)).isEqualTo("broker,topic,group,queueId,offset,exportCheck\n");
    }

    @Test
    void importPlanShowsBackwardMovesAndChangesNothing() throws IOException {
        fill();
        Map<?, ?> before = node.table();
        Path file = csv(",orders,billing,0,90", ",orders,billing,1,300", ",orders,billing,9,1", ",orders,audit,0,1");
        CommandRun plan = command("import " + file + " --allow-backwards");

        assertThat(plan.exitCode()).isZero();
        assertThat(plan.rows())
                .containsExactly(
                        "BROKER TOPIC GROUP QUEUE ID FROM TO DIFFERENCE BACKWARDS",
                        "- orders billing 0 100 90 -10 yes");
        assertThat(plan.err())
                .contains("4 positions: 1 new, 1 forwards, 1 backwards, 1 unchanged")
                .contains("--execute");
        assertThat(command("import " + file + " --allow-backwards --output csv")
                        .out()
                        .lines())
                .hasSize(4);
        assertThat(node.table()).isEqualTo(before);
    }

    @Test
    void backwardImportNeedsToBeAllowed() throws IOException {
        fill();
        Map<?, ?> before = node.table();
        Path file = csv(",orders,billing,0,90", ",orders,billing,1,300");
        CommandRun plan = command("import " + file);
        assertThat(plan.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(plan.err()).contains("--allow-backwards");
        CommandRun rejected = command("import " + file + " --execute");

        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).contains("Nothing was changed").contains("--allow-backwards");
        assertThat(node.table()).isEqualTo(before);

        assertThat(command("import " + file + " --execute --allow-backwards").exitCode())
                .isZero();
        assertThat(node.offset("", "orders", "billing", 0)).isEqualTo(90);
        assertThat(node.offset("", "orders", "billing", 1)).isEqualTo(300);
    }

    @Test
    void importSkipsPositionsThatConsumersAdvancedMeanwhile() throws IOException {
        String[] lines = new String[1_500];
        for (int queue = 0; queue < lines.length; queue++) {
            lines[queue] = ",orders,billing," + queue + ",100";
        }
        // Its consumer commits while the first batch is on its way, and the second one would undo it.
        node.onCommit(() -> node.with("", "orders", "billing", 1_200, 150));
        CommandRun result = command("import " + csv(lines) + " --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err())
                .contains("Committed 1,499 positions")
                .contains("Skipped 1 position: consumers advanced");
        assertThat(node.offset("", "orders", "billing", 1_200)).isEqualTo(150);
        assertThat(node.offset("", "orders", "billing", 1_499)).isEqualTo(100);
    }

    @Test
    @Tag("slow")
    void aLargeImportInAnyOrderIsCommittedWholeInGrowingBatches() throws IOException {
        String[] lines = IntStream.range(0, 40_000)
                .map(i -> i * 7_919 % 40_000)
                .mapToObj(i -> ",orders,group-" + i % 50 + "," + i / 50 + "," + i)
                .toArray(String[]::new);
        CommandRun result = command("import " + csv(lines) + " --execute");

        assertThat(result.err()).contains("Committed 40,000 positions");
        assertThat(node.table()).hasSize(40_000);
        assertThat(node.offset("", "orders", "group-49", 799)).isEqualTo(39_999);
        assertThat(node.requests(RequestCode.COMMIT_OFFSETS)).isLessThan(40);
    }

    @Test
    void importChangesNothingWhileAResetHoldsOneOfItsPositions() throws IOException {
        command("reset --group billing --topic orders --queue 700,701 --to-offset 5 --execute");
        String[] lines = IntStream.range(0, 1_500)
                .mapToObj(queue -> ",orders,billing," + queue + ",100")
                .toArray(String[]::new);
        CommandRun result = command("import " + csv(lines) + " --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("orders@billing queue 700, orders@billing queue 701");

        assertThat(node.offset("", "orders", "billing", 700)).isEqualTo(5);
        assertThat(node.requests(RequestCode.COMMIT_OFFSETS)).isZero();
    }

    @Test
    void onlyPlannedPositionsMayMoveBackwards() throws IOException {
        node.with("", "orders", "billing", 0, 500).with("", "orders", "billing", 1, 50);
        Path file = csv(",orders,billing,0,100", ",orders,billing,1,100");
        node.beforeRead(1, () -> node.with("", "orders", "billing", 1, 900));
        CommandRun result = command("import " + file + " --allow-backwards --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(node.offset("", "orders", "billing", 0)).isEqualTo(100);
        assertThat(node.offset("", "orders", "billing", 1)).isEqualTo(900);
    }

    @Test
    void importOfUnchangedOffsetsCommitsNothing() throws IOException {
        fill();
        CommandRun result = command("import " + csv(",orders,audit,0,1") + " --execute");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("nothing to change");
        assertThat(node.requests(RequestCode.COMMIT_OFFSETS)).isZero();
    }

    @Test
    void failedImportReportsProgressAndResumesOnRerun() throws IOException {
        String[] lines = new String[2_500];
        for (int queue = 0; queue < lines.length; queue++) {
            lines[queue] = ",orders,billing," + queue + "," + queue;
        }
        Path file = csv(lines);
        node.fail(RequestCode.COMMIT_OFFSETS, 2, ErrorKind.OUTCOME_UNKNOWN);
        CommandRun failed = command("import " + file + " --execute");

        assertThat(failed.exitCode()).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        assertThat(failed.err())
                .contains("2,000 of 2,500 positions were committed")
                .contains("again to commit the rest");
        assertThat(node.table()).hasSize(2_000);

        node.recover();
        CommandRun again = command("import " + file + " --execute");
        assertThat(again.exitCode()).isZero();
        assertThat(again.err())
                .contains("2,500 positions: 500 new, 2,000 unchanged")
                .contains("Committed 500 positions");
        assertThat(node.table()).hasSize(2_500);
        assertThat(node.requests(RequestCode.COMMIT_OFFSETS)).isEqualTo(4);
    }

    @Test
    void partlyAppliedImportIsNotReportedAsUnchanged() throws IOException {
        String[] lines = new String[1_500];
        for (int queue = 0; queue < lines.length; queue++) {
            lines[queue] = ",orders,billing," + queue + "," + queue;
        }
        node.fail(RequestCode.COMMIT_OFFSETS, 1, ErrorKind.NO_SPACE);
        CommandRun failed = command("import " + csv(lines) + " --execute");

        assertThat(failed.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(failed.err())
                .contains("1,000 of 1,500 positions were committed")
                .doesNotContain("Nothing was changed");
    }

    @Test
    void exportOfAnUnknownGroupKeepsTheExistingFile() throws IOException {
        fill();
        Path file = directory.resolve("kept.csv");
        Files.writeString(file, "kept");
        CommandRun result = command("export " + file + " --group nobody --overwrite");

        assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(result.err()).contains("nothing was written");
        assertThat(file).hasContent("kept");
    }

    @Test
    void anExportForABrokerWithoutOffsetsWritesNothing() throws IOException {
        node.with("broker-b", "orders", "billing", 0, 50);
        Path file = directory.resolve("consumerOffset.json");
        CommandRun result = command("export " + file + " --format rocketmq");

        assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(file).doesNotExist();
    }

    @Test
    void fileWithBrokerNamesRejectsTheBrokerOption() throws IOException {
        fill();
        Path file = directory.resolve("ours.json");
        command("export " + file + " --format tidemark");
        CommandRun result = command("import " + file + " --broker broker-c --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).contains("Remove --broker");
        assertThat(node.requests(RequestCode.COMMIT_OFFSETS)).isZero();
    }

    @Test
    void invalidEntriesAreReportedAndSkippedOnlyOnRequest() throws IOException {
        Path file =
                csv(",orders,billing,0,90", ",or@ders,billing,0,1", ",orders,billing,70000,1", ",orders,billing,0,4");
        CommandRun rejected = command("import " + file + " --execute");

        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err())
                .contains("line 3: ")
                .contains("line 4: queueId=70000")
                .contains("line 5: duplicate of a position on an earlier line")
                .contains("--skip-invalid");
        assertThat(node.table()).isEmpty();

        assertThat(command("import " + file + " --execute --skip-invalid").exitCode())
                .isZero();
        assertThat(node.table()).hasSize(1);
        assertThat(node.offset("", "orders", "billing", 0)).isEqualTo(90);
    }

    @ParameterizedTest
    @CsvSource({"rocketmq-4.9.7, 6", "rocketmq-5.5.0, 6", "tidemark-1, 9"})
    void goldenFilesAreImportedWhole(String name, int positions) {
        CommandRun result = command("import " + GOLDEN.resolve("consumerOffset-" + name + ".json") + " --execute");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(node.table()).hasSize(positions);
    }

    @Test
    void aCorruptFileIsNotImported() throws IOException {
        String golden = Files.readString(GOLDEN.resolve("consumerOffset-tidemark-1.json"));
        Path file = Files.writeString(directory.resolve("damaged.json"), golden.replaceFirst(":250", ":251"));
        CommandRun result = command("import " + file + " --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("corrupt or was modified").contains("The file was not used");
        assertThat(node.table()).isEmpty();
    }

    @Test
    void missingFileIsReportedOnOneLine() {
        CommandRun result = command("import " + directory.resolve("none.csv"));

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).isEqualTo("tidemark: there is no file " + directory.resolve("none.csv") + "\n");
    }

    private void fill() {
        node.with("", "orders", "billing", 0, 100)
                .with("", "orders", "billing", 1, 200)
                .with("broker-b", "orders", "billing", 0, 50)
                .with("", "orders", "audit", 0, 1);
    }

    private Path csv(String... lines) throws IOException {
        return Files.writeString(
                directory.resolve("offsets.csv"),
                "broker,topic,group,queueId,offset\n" + String.join("\n", lines) + "\n");
    }

    private CommandRun command(String words) {
        return node.run("offsets " + words);
    }
}
