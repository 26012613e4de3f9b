package io.tidemark.cli.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.connect.DefaultBroker;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Offset files as spreadsheets, editors and other tools save them. */
class ForeignFilesTest {

    private static final String HEADER = "broker,topic,group,queueId,offset\n";
    private static final String LINES = "b,t,g,0,1250000\n,t,g,1,7\n";
    private static final List<Position> POSITIONS = List.of(position("", 1, 7), position("b", 0, 1_250_000));
    private static final DefaultBroker OWN = new DefaultBroker("own");
    private static final Path NAME = Path.of("f");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BROKER,TOPIC,GROUP,QUEUEID,OFFSET\n" + LINES,
                "brokerName,Topic Name,consumer_group,#QID,Consumer Offset\n" + LINES,
                "broker;topic;group;queueId;offset\rb;t;g;0;1.250.000\r;t;g;1;7,0\r;;;;\r",
                "broker\ttopic\tgroup\tqueue id\toffset\nb\tt\tg\t0\t1\u00a0250\u00a0000\n\tt\tg\t1\t7\n",
                "broker|topic|group|queueId|offset\nb|t|g|0|1250000\n-|t|g|1|7",
                "| broker | topic | group | queueId | offset |\n|---|:-:|---|---|---|\n| b | t | g | 0 | 1250000 |\n| - | t | g | 1 | 7 |",
                "\"broker\";\"topic\";\"group\";\"queueId\";\"offset\"\r\nb;t;g;0;1250000\r\n;t;g;1;7",
                "sep=,\n\"Offsets, May\n\n" + HEADER + "\n   \n,,,,\n" + LINES,
                HEADER + "b,t,g,0,\"1,250,000\",\n\ufeff" + HEADER + "-,t,g,1.0,7,\n",
                "broker,topic,group,queueId,Broker Offset,offset\nb,t,g,0,9999999,1250000\n,t,g,1,99,7\n",
                "broker,topic,group,queueId,offset,note\nb,t,g,0,1250000,\"two\nlines\"\n,t,g,1,7\n"
            })
    void readsTheSamePositionsAsFromACleanFile(String text) throws Exception {
        PositionFile file = read(text);

        assertThat(file.rejected().lines(NAME)).isEmpty();
        assertThat(file.positions()).isEqualTo(POSITIONS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void readsUnicodeWithAndWithoutAByteOrderMark(String encoding) throws Exception {
        for (String mark : List.of("", "\ufeff")) {
            assertThat(read((mark + HEADER + LINES).getBytes(encoding)).positions())
                    .isEqualTo(POSITIONS);
            assertThat(read((mark + "{\"offsetTable\":{\"t@g\":{1:7}}}").getBytes(encoding))
                            .positions())
                    .containsExactly(position("", 1, 7));
        }
    }

    @Test
    void toleratesALegacyEncodingInATitle() throws Exception {
        assertThat(read(("消费位点\n" + HEADER + LINES).getBytes("GBK")).positions())
                .isEqualTo(POSITIONS);
    }

    @Test
    void reportsEveryAssumption() throws Exception {
        assertThat(read("Title\nnode,topic,group,partition,offset\nb,t,g,0,1\n").messages(NAME))
                .containsExactly(
                        "f: column 'partition' is read as queueId",
                        "f: ignored columns: 'node'",
                        "f: no column names a broker, so all positions belong to the default broker; --broker names another",
                        "f: the header is on line 2; the lines above it are ignored");
        assertThat(read(HEADER + LINES).messages(NAME)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "broker,topic,group,queueId,offset | ,t,g,0,1,250,000 | more cells than the header",
                "broker,topic,group,queueId,offset, | ,t,g,0,1,250 | more cells than the header",
                "topic,group,queueId,offset,broker | t,g,0,1,250, | more cells than the header",
                "topic,group,queueId,offset,broker | t,g,0,1 | broker is missing",
                "topic,group,queueId,offset | t,g,0,1.23457E+11 | spreadsheets round",
                "topic,group,queueId,offset | t,g,0,5.000 | thousands or decimals",
                "topic,group,queueId,offset | t,g,0,5\033[2J | offset=5\\u001b[2J"
            })
    void rejectsALineWhoseValuesAreUncertain(String header, String line, String cause) throws Exception {
        PositionFile file = read(header + "\n" + line + "\n");

        assertThat(file.positions()).isEmpty();
        assertThat(file.rejected().lines(NAME)).singleElement().asString().contains("line 2: ", cause);
    }

    @Test
    void ignoresAColumnWithTheBrokersOffset() throws Exception {
        assertThat(read("topic,group,queueId,brokerOffset,offset\nt,g,0,90,70\n")
                        .positions())
                .singleElement()
                .satisfies(position -> assertThat(position.offset()).isEqualTo(70));
    }

    @Test
    void numbersLinesAsAnEditorDoes() throws Exception {
        PositionFile file =
                read("t,g,0,1,\r\ntopic,group,queueId,offset,note\r\nt,g,1,1,\"a\r\nb\"\r\n  \r\nt,g,2,x,\r\n");

        assertThat(file.rejected().lines(NAME))
                .containsExactly(
                        "f: line 1: a position above the header; move the header to the top",
                        "f: line 6: offset=x, expected a whole number");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "brokerAddr,topic,group,queueId,offset | no column broker, but 'brokerAddr'",
                "topic,group,queueId,offset,offset | can both mean offset",
                "topic,group,queue,partition,offset | can both mean queueId",
                "PK\3\4\24\0workbook | If it is a workbook or an archive, save or extract it as text"
            })
    void rejectsAFileThatItWouldHaveToGuessAt(String text, String cause) {
        assertThatThrownBy(() -> read(text + "\n"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0\0\0\0\0", HEADER + ",t,g,0,12\0\0\0"})
    void reportsLostContentAsCorrupt(String text) {
        assertThatThrownBy(() -> read("consumerOffset.json", text))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("corrupt; use the .bak");
        assertThatThrownBy(() -> read("offsets.CSV", text)).hasMessageNotContaining(".bak");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\r\n", "\ufeff"})
    void reportsAnEmptyCsvAsEmpty(String text) {
        assertThatThrownBy(() -> read("offsets.csv", text))
                .hasMessageContaining("it is empty, expected the header " + HEADER.strip())
                .hasMessageNotContaining("corrupt");
    }

    @ParameterizedTest
    @ValueSource(strings = {HEADER, "{\"offsetTable\":{}}"})
    void reportsAFileWithoutPositions(String text) throws Exception {
        assertThat(read(text).messages(NAME)).containsExactly("f: it has no positions");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"dataVersion":{"counter":1},"offsetTable":{3:12,4:0}} | delayOffset.json
            {"offsetTable":{"3":12}}                               | delayOffset.json
            {"topicConfigTable":{}}                                | topics.json
            {"subscriptionGroupTable":{}}                          | subscriptionGroup.json
            {"filterDataByTopic":{}}                               | consumerFilter.json
            """)
    void namesAnotherFileOfTheBroker(String text, String name) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("it looks like a broker's " + name + ", expected consumerOffset.json");
    }

    @Test
    void rejectsAnEndlessLine() {
        for (String start : List.of("", HEADER)) {
            for (String filler : List.of("x", ",")) {
                assertThatThrownBy(() -> read(start + filler.repeat(2 * CsvLines.LENGTH_MAX)))
                        .isInstanceOf(CommandFailedException.class)
                        .hasMessageContaining("exceeds the limit of 262144 characters");
            }
        }
    }

    @Test
    void rejectsMorePositionsThanTheHeapHoldsAndNamesTheLimit() throws Exception {
        String csv =
                IntStream.range(0, 10_000).mapToObj(i -> ",t,g," + i + ",1").collect(joining("\n", HEADER, ""));
        String json = IntStream.range(0, 10_000)
                .mapToObj(i -> i + ":1")
                .collect(joining(",", "{\"offsetTable\":{\"t@g\":{", "}}}"));
        for (String text : List.of(csv, json)) {
            Path file = Files.writeString(directory.resolve("file"), text);

            assertThatThrownBy(() -> new PositionFileReader(OWN, 21 << 20).read(file, ""))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContainingAll("heap limit of 21 MiB", "-Xmx");
            assertThat(new PositionFileReader(OWN, 32 << 20).read(file, "").positions())
                    .hasSize(10_000);
        }
    }

    @Test
    void appliesASelectingBrokerOnlyToAFileWithoutBrokers() throws Exception {
        PositionFileReader reader = new PositionFileReader(OWN);
        Path named = Files.writeString(directory.resolve("named"), HEADER + LINES);
        Path unnamed = Files.writeString(directory.resolve("unnamed"), "topic,group,queueId,offset\nt,g,0,1\n");

        assertThat(reader.readForSelection(named, "c").positions()).isEqualTo(POSITIONS);
        assertThat(reader.readForSelection(unnamed, "c").positions()).containsExactly(position("c", 0, 1));
    }

    private PositionFile read(String text) throws IOException, CommandFailedException {
        return read(text.getBytes(UTF_8));
    }

    private PositionFile read(String name, String text) throws IOException, CommandFailedException {
        return new PositionFileReader(OWN).read(Files.writeString(directory.resolve(name), text), "");
    }

    private PositionFile read(byte[] bytes) throws IOException, CommandFailedException {
        return new PositionFileReader(OWN).read(Files.write(directory.resolve("file"), bytes), "");
    }

    private static Position position(String broker, int queueId, long offset) {
        return new Position(PositionKey.of(broker, "t", "g", queueId), offset);
    }
}
