package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An export is imported after its consumers have moved on. */
class EditedExportTest {

    private static final PositionKey EDITED = PositionKey.of("broker-b", "orders", "billing", 1);

    @AutoClose
    private final TableNode node = new TableNode();

    @TempDir
    Path directory;

    private Map<PositionKey, Long> exported = Map.of();
    private Map<PositionKey, Long> aged = Map.of();

    @ParameterizedTest
    @ValueSource(strings = {"csv", "tidemark", "rocketmq --broker broker-b"})
    void oneEditedCellMovesOneQueue(String format) throws IOException {
        exportAndAge(format);
        edit(text -> text.replaceFirst("([,:])1200\\b", "$1" + 42));
        String broker = format.replaceFirst("^\\w+", "");
        CommandRun result = importFile("--edited --allow-backwards" + broker);

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(node.table()).isEqualTo(agedWith(EDITED, 42));
        assertThat(result.err()).contains("Using 1 edited position", "--whole-file");

        importFile("--edited --allow-backwards --whole-file" + broker);
        assertThat(node.offset("broker-b", "orders", "billing", 0)).isEqualTo(1_100);
    }

    @Test
    void aSpreadsheetMaySortAndReformatTheFile() throws IOException {
        exportAndAge("csv");
        edit(text -> {
            List<String> lines =
                    new ArrayList<>(text.replace(",1200", ",9000").lines().toList());
            Collections.reverse(lines.subList(1, lines.size()));
            return lines.stream()
                    .map(line -> '"' + line.replace(",", "\";\"").replaceFirst("\"1([0-9]00)\"", "\"1.$1\"") + '"')
                    .collect(Collectors.joining("\r\n", "\uFEFF", "\r\n;;;;;\r\n"));
        });
        CommandRun result = importFile("--reset");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(node.table()).isEqualTo(agedWith(EDITED, 9_000));
    }

    @Test
    void anAddedLineIsAnEditAndNeedsNoCheck() throws IOException {
        exportAndAge("csv");
        edit(text -> text + ",orders,audit,7,5\n");

        assertThat(importFile("--allow-backwards").exitCode()).isZero();
        assertThat(node.table()).isEqualTo(agedWith(PositionKey.of("", "orders", "audit", 7), 5));
    }

    @Test
    void aResetToAnEditedExportMovesOneQueue() throws IOException {
        exportAndAge("csv");
        edit(text -> text.replace(",1200", ",42"));
        node.run("offsets reset --group billing --all-topics --from-file " + file() + " --execute");

        assertThat(node.table()).isEqualTo(agedWith(EDITED, 42));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "tidemark"})
    void anUneditedExportIsRestoredOnlyOnRequest(String format) throws IOException {
        exportAndAge(format);
        Map<PositionKey, Long> aged = node.table();

        assertThat(importFile("--allow-backwards").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(importFile("--edited --allow-backwards").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(node.table()).isEqualTo(aged);

        assertThat(importFile("--whole-file --allow-backwards").exitCode()).isZero();
        assertThat(node.table()).isEqualTo(exported);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "tidemark"})
    void anEditedExportFillsAnotherClusterWhole(String format) throws IOException {
        exportAndAge(format);
        edit(text -> text.replaceFirst("([,:])1200\\b", "$1" + 42));
        try (TableNode other = new TableNode()) {
            other.belongsTo("another cluster");
            other.run("offsets import " + file() + " --edited --execute");

            assertThat(other.table()).hasSameSizeAs(exported).containsEntry(EDITED, 42L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {",12OO,$1", ",1200,42"})
    void aMistypedEditRestoresNothing(String cells) throws IOException {
        exportAndAge("csv");
        edit(text -> text.replaceFirst(",1200(?:,(.*))?", cells));
        CommandRun result = importFile("--allow-backwards --skip-invalid");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("line 5: ", "Nothing was changed");
        assertThat(node.table()).isEqualTo(aged);
    }

    @ParameterizedTest
    @CsvSource({
        "broker-b, orders, 007, 007, 7",
        "broker-b, orders, 123456789012345678, 123456789012345678, 123456789012345000",
        "broker-b, orders, 1e3, 1e3, 1000",
        "broker-b, orders, true, true, TRUE",
        "broker-b, orders, 1-2, 1-2, 2-Jan",
        "broker-b, orders, mar1, mar1, Mar-01",
        "broker-b, orders, shipping, shipping, Shipping",
        "broker-b, invoices, billing, invoices, invoices.",
        "broker-b, 0042, billing, 0042, 42",
        "1.10, orders, billing, 1.10, 1.1"
    })
    void aChangedNameIsRejected(String broker, String topic, String group, String name, String converted)
            throws IOException {
        node.with(broker, topic, group, 3, 5_555);
        exportAndAge("csv");
        edit(text -> text.replace(name + ",", converted + ",").replace(",5555,", ",6000,"));
        CommandRun result = importFile("--allow-backwards");

        assertThat(node.table()).isEqualTo(aged);
        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("spreadsheet", converted);
    }

    @Test
    void aNameInScientificNotationIsInvalid() throws IOException {
        node.with("", "orders", "123456789012", 3, 5_555);
        exportAndAge("csv");
        edit(text -> text.replace("123456789012,", "1.23457E+11,"));

        assertThat(importFile("--allow-backwards").err())
                .contains("line 2: group has character", "Nothing was changed");
        assertThat(node.table()).isEqualTo(aged);
    }

    @Test
    void aLineWithoutItsCheckMayHaveAnyName() throws IOException {
        node.with("broker-c", "orders", "007", 3, 5_555);
        exportAndAge("csv");
        edit(text -> text.replaceFirst("broker-c(.*,)x.*", "broker-d$1") + "broker-c,orders,7,3,1,\n");

        assertThat(importFile("").exitCode()).isZero();
        assertThat(node.offset("broker-d", "orders", "007", 3)).isEqualTo(5_555);
        assertThat(node.offset("broker-c", "orders", "7", 3)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"007, 7, 1", "123456789012345678, 123456789012345000, 1", "007, 8, 0"})
    void aConvertedNumberIsAlsoFoundWithoutChecks(String group, String inFile, int exitCode) throws IOException {
        node.with("", "orders", group, 0, 5);
        Files.writeString(file(), "topic,group,queueId,offset\norders," + inFile + ",0,9\n");

        assertThat(importFile("").exitCode()).isEqualTo(exitCode);
        assertThat(node.run("offsets reset --execute --from-file " + file()).exitCode())
                .isEqualTo(exitCode);
        assertThat(node.size()).isEqualTo(2 - exitCode);
    }

    @Test
    void aSelectionWithoutEditsIsRejected() throws IOException {
        exportAndAge("csv");
        edit(text -> text.replace(",1200", ",42"));
        CommandRun result = importFile("--allow-backwards --group audit");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("--whole-file");
        assertThat(node.table()).isEqualTo(aged);
    }

    @Test
    void severalEditsOfASnapshotAreRejectedOnceItIsOutdated() throws IOException {
        exportAndAge("tidemark");
        edit(text ->
                text.replace(":1200", ":42").replace(":1100", ":41").replaceFirst("\"time\":[0-9]+", "\"time\":1"));
        CommandRun result = importFile("--edited --allow-backwards");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("does not show which offsets were edited");
        assertThat(node.table()).isEqualTo(aged);
        assertThat(importFile("--edited --allow-backwards --whole-file").exitCode())
                .isZero();
        assertThat(node.table()).containsEntry(EDITED, 42L);
    }

    @Test
    void anEditIsFoundInASnapshotWithHeldPositions() throws IOException {
        node.run("offsets reset --group paused --topic orders --queue 0 --to-offset 9 --execute");
        exportAndAge("tidemark");
        edit(text -> text.replace(":1200", ":42"));
        importFile("--edited --allow-backwards");

        assertThat(node.table()).isEqualTo(agedWith(EDITED, 42));
    }

    private void exportAndAge(String format) {
        fill(0);
        exported = node.table();
        assertThat(node.run("offsets export " + file() + " --format " + format).exitCode())
                .isZero();
        fill(500);
        aged = node.table();
    }

    private void fill(long consumed) {
        node.with("", "orders", "audit", 0, consumed)
                .with("", "orders", "billing", 1, 42 + consumed)
                .with("broker-b", "orders", "billing", 0, 1_100 + consumed)
                .with("broker-b", "orders", "billing", 1, 1_200 + consumed);
    }

    private Map<PositionKey, Long> agedWith(PositionKey key, long offset) {
        Map<PositionKey, Long> table = new HashMap<>(aged);
        table.put(key, offset);
        return table;
    }

    private void edit(UnaryOperator<String> change) throws IOException {
        Files.writeString(file(), change.apply(Files.readString(file())));
    }

    private CommandRun importFile(String options) {
        return node.run("offsets import " + file() + " --execute " + options);
    }

    private Path file() {
        return directory.resolve("offsets");
    }
}
