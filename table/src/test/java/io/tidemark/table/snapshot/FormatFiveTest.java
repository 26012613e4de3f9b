package io.tidemark.table.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moved times, bookmarks and group claims in a snapshot of format 5. */
class FormatFiveTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/consumerOffset-tidemark-5.json");

    @TempDir
    private Path directory;

    private Path write(OffsetTable table) throws IOException {
        Path written = directory.resolve("written.json");
        new OffsetSnapshotWriter().write(table.freeze(), Tables.ORIGIN, written);
        return written;
    }

    private static List<Long> movedSeconds(OffsetTable table) {
        return table.read(view -> Stream.of(0, 1, 3)
                .map(queueId -> view.movedSeconds(new PositionKey("TopicTest@CG_order", queueId)))
                .toList());
    }

    @Test
    void theGoldenFileIsReadAndWrittenByteForByte() throws IOException {
        OffsetTable table = Tables.withBookmarks();
        assertThat(write(table)).hasSameBinaryContentAs(GOLDEN);

        OffsetTable loaded = new OffsetFileLoader().load(GOLDEN).table();
        assertThat(loaded.summary()).isEqualTo(table.summary());
        assertThat(movedSeconds(loaded)).containsExactly(1_795_348_409L, 1_795_348_349L, 0L);
        assertThat(loaded.freeze().bookmarks())
                .hasSize(2)
                .isEqualTo(table.freeze().bookmarks());
        assertThat(loaded.freeze().groupClaims())
                .hasSize(2)
                .isEqualTo(table.freeze().groupClaims());
        assertThat(write(loaded)).hasSameBinaryContentAs(GOLDEN);
    }

    @Test
    void aTableBelowLevelFourStoresNoMovedTimes() throws IOException {
        OffsetTable table = Tables.table(Tables.SMALL);

        assertThat(movedSeconds(table)).containsOnly(1_795_348_409L);
        assertThat(movedSeconds(new OffsetSnapshotLoader().load(write(table)).table()))
                .containsOnly(0L);
    }

    @Test
    void anEmptyTableKeepsItsLevel() throws IOException {
        Path file = write(OffsetTable.empty(FormatLevel.HISTORY));

        assertThat(file).content().contains("\"format\":5").doesNotContain("moved", "bookmarks", "groupClaims");
        assertThat(new OffsetSnapshotLoader().load(file).summary().formatLevel())
                .isEqualTo(FormatLevel.HISTORY);
    }

    @ParameterizedTest
    @ValueSource(longs = {999, 1_000, 0xffff_ffffL * 1_000, Long.MAX_VALUE})
    void aMovedTimeAtTheEndsOfItsRangeSurvives(long timeMillis) throws IOException {
        OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);
        table.apply(1, 1, timeMillis, editor -> editor.put("TopicTest@CG_order", 0, 1));

        assertThat(movedSeconds(new OffsetSnapshotLoader().load(write(table)).table()))
                .isEqualTo(movedSeconds(table))
                .startsWith(Math.min(timeMillis / 1_000, 0xffff_ffffL));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "format":5         | "format":4            | tidemark.format=4, expected 5
            [1,61,0]           | [1,61]                | has 3 positions, but 2 times
            [1,61,0]           | []                    | has 3 positions, but 0 times
            [1,61,0],          | ''                    | has no element for the row TopicTest@CG_audit@broker-b
            [1,61,0]           | [1,61,0],1            | more elements than the file's 2 rows
            [1,61,0]           | [1,61,-1]             | an age in tidemark.moved is -1
            [1,61,0]           | [1,61,[0]]            | an age in tidemark.moved is an array
            [1,61,0]           | 1795348410            | expected at most 1795348409
            "moved":[          | "moved":1,"x":[       | tidemark.moved is 1, expected an array
            "0":240            | "0":241               | tableHash
            "account":"ops"    | "account":"dev"       | tableHash
            "account":"ops",   | ''                    | the bookmark 'v2.1': expected the member account
            "account":"ops"    | "account":"\\ud83d"   | unpaired surrogate
            "positions":3      | "positions":4         | positions=4, but its rows have 3
            "group":"CG_order" | "group":"CG_audit"    | is of another group
            "v2.1"             | "all"                 | the name appears twice
            "v2.1"             | "v 2"                 | expected a letter or digit
            "sequence":3       | "sequence":4          | tableHash
            "sequence":3       | "sequence":3,"x":1    | the group claim 'CG_order@': unknown member x
            "session":5        | "session":0           | session=0
            "CG_order@"        | "CG_order"            | expected group@scope
            "CG_order@"        | "CG_order@TopicTest@1" | appear twice
            """)
    void anEditedFileIsRejectedEvenWithAValidChecksum(String text, String edited, String problem) throws IOException {
        Path file = directory.resolve("edited.json");
        Files.writeString(
                file, CorruptSnapshotTest.withChecksum(Files.readString(GOLDEN).replace(text, edited)));

        assertThatThrownBy(() -> new OffsetSnapshotLoader().load(file))
                .isInstanceOf(SnapshotFormatException.class)
                .hasMessageContaining(problem);
    }
}
