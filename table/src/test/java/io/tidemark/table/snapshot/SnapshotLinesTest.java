package io.tidemark.table.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortcuts around Jackson must give the same results as Jackson. */
class SnapshotLinesTest {

    @TempDir
    Path directory;

    @Test
    void theShortcutTakesAllRowsButTheLast() throws IOException {
        Path file = Files.writeString(
                directory.resolve("rows.json"),
                "{\n\"a@g\":{\"0\":1},\n\"b@g\":{\"0\":2,\"1\":3},\n\"c@g\":{\"0\":4}\n}");
        List<String> keys = new ArrayList<>();
        try (SnapshotLines lines = new SnapshotLines(Files.newInputStream(file))) {
            assertThat(lines.read()).isEqualTo('{');
            lines.readRows("x", new OffsetTable.Builder(), keys);

            assertThat(keys).containsExactly("a@g@x", "b@g@x");
            assertThat(new String(lines.readAllBytes(), ISO_8859_1)).isEqualTo("\n\n\n\"c@g\":{\"0\":4}\n}");
        }
    }

    @Test
    void theShortcutTakesTheHighestOffsetButNoHigherOne() throws IOException {
        String row = "\n\"%s@g\":{\"0\":%s},";
        Path file = Files.writeString(
                directory.resolve("rows.json"),
                row.formatted("a", "9223372036854775807") + row.formatted("b", "9223372036854775808") + "\n\"");
        List<String> keys = new ArrayList<>();
        try (SnapshotLines lines = new SnapshotLines(Files.newInputStream(file))) {
            lines.readRows("", new OffsetTable.Builder(), keys);
        }

        assertThat(keys).containsExactly("a@g");
    }

    @Test
    void aLargeTableWithRowsOfEveryShapeSurvivesARoundTrip() throws IOException {
        OffsetTable table = table(6_000, 5_000);

        assertThat(load(write(table))).isEqualTo(describe(table));
    }

    @Test
    void everyChangedByteHasTheSameOutcomeAsWithoutTheShortcut() throws IOException {
        String text = Files.readString(write(table(9, 3)), ISO_8859_1);
        Path file = directory.resolve("changed.json");
        for (int at = 0; at < text.length(); at++) {
            for (String replacement : List.of("", "0", "9", ",", "\"", "\n", "}", "]", "@")) {
                String changed = text.substring(0, at) + replacement + text.substring(at + 1);
                String outcome = load(replace(file, changed));

                // The shortcut takes no line that ends with a space.
                String spaced = changed.replace(",\n", ", \n");
                assertThat(withoutColumn(outcome))
                        .as("%s at %d", replacement, at)
                        .isEqualTo(withoutColumn(load(replace(file, spaced))));
            }
        }
    }

    @Test
    void numbersOfEveryLengthAreWrittenExactly() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        AsciiBuffer buffer = new AsciiBuffer(out);
        StringBuilder expected = new StringBuilder();
        List<Long> numbers = new ArrayList<>(List.of(Long.MAX_VALUE));
        for (int bits = 0; bits < 63; bits++) {
            long power = Long.parseLong("1" + "0".repeat(bits % 19));
            numbers.addAll(List.of((1L << bits) - 1, 1L << bits, power - 1, power, power + 1));
        }
        for (long number : numbers) {
            buffer.append(number);
            buffer.append(' ');
            expected.append(number).append(' ');
        }
        buffer.drain();

        assertThat(out.toString(ISO_8859_1)).isEqualTo(expected.toString());
    }

    /** Deletes the file first, because ext4 flushes a file that is truncated and rewritten. */
    private static Path replace(Path file, String text) throws IOException {
        Files.deleteIfExists(file);
        return Files.writeString(file, text, ISO_8859_1);
    }

    private static String withoutColumn(String outcome) {
        return outcome.replaceFirst("column=\\d+", "");
    }

    private static OffsetTable table(int rows, int queuesMax) {
        SplittableRandom random = new SplittableRandom(rows);
        OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);
        for (int r = 0; r < rows; r++) {
            String row = RowKey.of(r % 2 == 0 ? "" : "b", r % 7 == 0 ? "t.x" + r : "t" + r, "g");
            int queues = 1 + random.nextInt(r % 100 == 1 ? queuesMax : Math.min(20, queuesMax));
            int step = r % 5 == 0 ? 2 : 1;
            table.apply(2L * r + 1, 1, 1_000L * r, editor -> {
                for (int i = 0; i < queues; i++) {
                    editor.put(row, i * step, random.nextLong() >>> (1 + random.nextInt(63)));
                }
            });
            table.apply(2L * r + 2, 1, 1_000L * r + 1_000, editor -> editor.put(row, 0, 1));
        }
        return table;
    }

    private Path write(OffsetTable table) throws IOException {
        return new OffsetSnapshotWriter()
                .write(table.freeze(), Tables.ORIGIN, directory.resolve("table.json"))
                .path();
    }

    /** Returns the table in a file, or the error. Does not verify the checksum. */
    private static String load(Path file) throws IOException {
        try (OffsetJsonReader json = OffsetJsonReader.strict(file, "")) {
            return describe(new SnapshotText(json).read().table());
        } catch (SnapshotFormatException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String describe(OffsetTable table) {
        Map<String, StringBuilder> rows = new TreeMap<>();
        table.freeze().forEachRow((row, offsets) -> {
            StringBuilder text = rows.computeIfAbsent(row, key -> new StringBuilder());
            for (int i = 0; i < offsets.size(); i++) {
                text.append(List.of(offsets.queueId(i), offsets.offset(i), offsets.movedSeconds(i)));
            }
        });
        return table.summary() + " " + table.heapBytes() + " " + rows;
    }
}
