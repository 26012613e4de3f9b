package io.tidemark.table.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.table.Claim;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.UnseenChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Claims in a snapshot of format 4. */
class ClaimsTextTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/consumerOffset-tidemark-4.json");

    @TempDir
    private Path directory;

    @Test
    void theGoldenFileIsReadAndWrittenByteForByte() throws IOException {
        OffsetTable table = Tables.withClaims();
        Path written = directory.resolve("written.json");
        new OffsetSnapshotWriter().write(table.freeze(), Tables.ORIGIN, written);
        assertThat(written).hasSameBinaryContentAs(GOLDEN);

        OffsetTable loaded = new OffsetFileLoader().load(GOLDEN).table();
        assertThat(loaded.summary()).isEqualTo(table.summary());
        assertThat(loaded.claims()).isEqualTo(table.claims());
        assertThat(loaded.freeze().claims().get(1).unseenChanges())
                .containsExactly(
                        new UnseenChange("TopicTest@CG_order@broker-b", UnseenChange.WHOLE_ROW, 12),
                        new UnseenChange("TopicTest@CG_order@broker-b", 1, 13));
    }

    @Test
    void anOverflowSurvivesARoundTrip() throws IOException {
        OffsetTable table = Tables.withClaims();
        table.apply(14, 5, 0, editor -> IntStream.range(0, 20_000).forEach(queueId -> editor.put("t@g", queueId, 1)));
        Path written = directory.resolve("written.json");
        new OffsetSnapshotWriter().write(table.freeze(), Tables.ORIGIN, written);

        assertThat(new OffsetSnapshotLoader().load(written).table().claims())
                .extracting(Claim::overflow)
                .containsExactly(14L, 0L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "sequence":4        | "sequence":5       | tableHash
            "row":12            | "row":11           | tableHash
            "format":4          | "format":3         | tidemark.format=3, expected 4
            "session":9         | "session":0        | session=0
            "acting":1          | "acting":2         | acting=2
            "mark":77,          | ''                 | expected the member mark
            "1":13              | "2":13             | queueId=2 has an unseen change, but no offset
            "1":13              | "x":13             | queue id 'x'
            "broker-b":{"token" | "":{"token"        | has two claims
            "broker-b":{"token" | "a b":{"token"     | broker has character U+0020
            """)
    void anEditedClaimIsRejectedEvenWithAValidChecksum(String text, String edited, String problem) throws IOException {
        Path file = directory.resolve("edited.json");
        Files.writeString(
                file, CorruptSnapshotTest.withChecksum(Files.readString(GOLDEN).replace(text, edited)));

        assertThatThrownBy(() -> new OffsetSnapshotLoader().load(file))
                .isInstanceOf(SnapshotFormatException.class)
                .hasMessageContaining(problem);
    }
}
