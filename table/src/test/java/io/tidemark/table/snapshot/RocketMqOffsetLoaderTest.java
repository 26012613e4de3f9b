package io.tidemark.table.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RocketMqOffsetLoaderTest {

    /** The prefix of the lines about rejected entries. */
    private static final Path FILE = Path.of("f");

    private final RocketMqOffsetLoader loader = new RocketMqOffsetLoader();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", "5.5.0"})
    void goldenFilesOfRocketMqHoldExactlyTheirPositions(String version) throws IOException {
        RocketMqOffsets loaded =
                loader.load(Path.of("src/test/resources/golden/consumerOffset-rocketmq-" + version + ".json"));

        assertThat(Tables.content(loaded.table().freeze()))
                .isEqualTo(Map.of(
                        "TopicTest@CG_order",
                        Map.of(0, 250L, 1, 251L, 2, 0L, 3, 9223372036854775806L),
                        "%RETRY%CG_order@CG_order",
                        Map.of(0, 3L),
                        "SCHEDULE_TOPIC_XXXX@CG-audit_1",
                        Map.of(17, 123_456_789_012L)));
        assertThat(loaded.rejected().lines(FILE)).isEmpty();
        assertThat(loaded.rejected().count()).isZero();
    }

    @Test
    void aGoldenFileCutOffAnywhereIsRejected() throws IOException {
        String golden = Files.readString(Path.of("src/test/resources/golden/consumerOffset-rocketmq-5.5.0.json"))
                .stripTrailing();
        for (int length = 0; length < golden.length(); length++) {
            Path path = write(golden.substring(0, length));
            assertThat(catchThrowable(() -> loader.load(path)))
                    .as("length=" + length)
                    .isInstanceOf(SnapshotFormatException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "null",
                "[]",
                "{}",
                "{\"offsetTable\":null}",
                "{\"offsetTable\":[]}",
                "{\"offsetTable\":{}}x",
                "{\"offsetTable\":{}}{}",
                "{\"dataVersion\":{},\"groupTopicMap\":{}}",
                "\0\0\0\0"
            })
    void fileWithoutAnOffsetTableIsRejected(String text) throws IOException {
        Path path = write(text);
        assertThatThrownBy(() -> loader.load(path))
                .isInstanceOf(SnapshotFormatException.class)
                .hasMessageContainingAll("file=" + path, "nothing was loaded");
    }

    @Test
    void offsetTableMayBeEmpty() throws IOException {
        assertThat(loader.load(write("{\"offsetTable\":{}}")).table().positions())
                .isZero();
    }

    @Test
    void invalidEntriesAreSkippedAndReported() throws IOException {
        RocketMqOffsets loaded = loader.load(write("""
                {"offsetTable":{
                  "T@G":{0:1,-1:2,65536:3,65535:4,1:-5,2:9223372036854775808,3:1.5,4:"6",5:{"a":[1]},6:null,07:1,x:1},
                  "T":{0:1}, "@G":{0:1}, "T@":{0:1}, "T@G@B":{0:1}, "T T@G":{0:1},
                  "T2@G":7,
                  "T3@G":{"0":8,1000000000:9}
                }}"""));

        assertThat(Tables.content(loaded.table().freeze()))
                .isEqualTo(Map.of("T@G", Map.of(0, 1L, 65_535, 4L), "T3@G", Map.of(0, 8L)));
        List<String> told = loaded.rejected().lines(FILE);
        assertThat(told)
                .extracting(line -> line.replaceFirst("^f: (.+?): .+$", "$1"))
                .containsExactly(
                        "T@G", "T@G", "T@G", "T@G", "T@G", "T@G", "T@G", "T@G", "T@G", "T@G", "T", "@G", "T@", "T@G@B",
                        "T T@G", "T2@G");
        assertThat(told).contains("f: T@G: queueId=1 offset=-5, expected 0 to 9223372036854775807");
        assertThat(loaded.rejected().count()).isEqualTo(16);
    }

    @Test
    void reportsTheFirstRejectedEntriesAndCountsAll() throws IOException {
        StringBuilder text = new StringBuilder("{\"offsetTable\":{\"T@G\":{\"0\":1}");
        for (int i = 0; i < 1_500; i++) {
            text.append(",\"bad").append(i).append("\":{\"0\":1}");
        }
        RocketMqOffsets loaded = loader.load(write(text.append("}}").toString()));
        assertThat(loaded.rejected().lines(FILE))
                .hasSize(RefusedEntries.TOLD_MAX + 1)
                .endsWith("f: and 500 more");
        assertThat(loaded.rejected().count()).isEqualTo(1_500);
        assertThat(loaded.table().positions()).isEqualTo(1);
    }

    @Test
    void theLastOfEqualKeysWinsAsInRocketMq() throws IOException {
        RocketMqOffsets loaded =
                loader.load(write("{\"offsetTable\":{\"T@G\":{0:1,1:2},\"T@G\":{2:3,2:4},\"U@G\":{0:1}}}"));
        assertThat(Tables.content(loaded.table().freeze()))
                .isEqualTo(Map.of("T@G", Map.of(2, 4L), "U@G", Map.of(0, 1L)));
    }

    @Test
    void aSnapshotOfTidemarkIsNotImportedUnchecked() {
        assertThatThrownBy(() -> loader.load(Path.of("src/test/resources/golden/consumerOffset-tidemark-1.json")))
                .isInstanceOf(SnapshotFormatException.class)
                .hasMessageContaining("written by Tidemark");
    }

    @Test
    void namesBroadcastAndLmqRowsAsLeftToTheBroker() throws IOException {
        RocketMqOffsets loaded = loader.load(write("""
                {"lmqOffsetTable":{"%LMQ%a@%LMQ%r":17,"%LMQ%b@%LMQ%r":18},
                 "offsetTable":{"T@G":{0:1},"T@cache@broadcast":{0:2},"T@broadcast":{0:3}}}"""));

        assertThat(Tables.content(loaded.table().freeze()))
                .isEqualTo(Map.of("T@G", Map.of(0, 1L), "T@broadcast", Map.of(0, 3L)));
        assertThat(loaded.rejected().count()).isZero();
        assertThat(loaded.notes())
                .containsExactly(
                        "1 broadcast row is left to the broker and not imported: T@cache@broadcast",
                        "2 LMQ rows are left to the broker and not imported: %LMQ%a@%LMQ%r, %LMQ%b@%LMQ%r");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void readsEveryUnicodeEncodingWithAndWithoutAByteOrderMark(String encoding) throws IOException {
        for (String mark : List.of("", "\ufeff")) {
            byte[] bytes = (mark + "{\"offsetTable\":{\"T@G\":{0:7}}}").getBytes(encoding);
            RocketMqOffsets loaded = loader.load(Files.write(directory.resolve("file"), bytes));

            assertThat(Tables.content(loaded.table().freeze())).isEqualTo(Map.of("T@G", Map.of(0, 7L)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n", "\0\0\0\0\0\0\0\0", "{\"offsetTable\":{\0\0\0\0", "{\"offsetTable\":{\"T@"})
    void pointsToTheBakWhenTheContentIsLost(String text) throws IOException {
        Path path = write(text);

        assertThatThrownBy(() -> loader.load(path)).hasMessageContaining("corrupt; use the .bak");
    }

    @Test
    void keepsParserInternalsOutOfMessages() throws IOException {
        for (String text :
                List.of("{a:NaN}", "{a:[}", "{a:+1}", "{a:1 #", "{a:" + "[".repeat(2_000), "{a:\033}", "{a:1")) {
            Path path = write(text);

            assertThat(catchThrowable(() -> loader.load(path)).getMessage())
                    .doesNotContain("`", "Feature", "Constraints", "Source", "\033");
        }
    }

    @Test
    void escapesControlCharactersInTheNamesOfInvalidRows() throws IOException {
        RocketMqOffsets loaded = loader.load(write("{\"offsetTable\":{\"T\\n\\u001b@G\":{0:1}}}"));

        assertThat(loaded.rejected().lines(FILE)).singleElement().asString().startsWith("f: T\\u000a\\u001b@G: ");
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("consumerOffset.json"), text);
    }
}
