package io.tidemark.table.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lineages, notices and observing claims in a snapshot of format 6. */
class FormatSixTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/consumerOffset-tidemark-6.json");

    @TempDir
    private Path directory;

    private Path write(OffsetTable table) throws IOException {
        Path written = directory.resolve("written.json");
        new OffsetSnapshotWriter().write(table.freeze(), Tables.ORIGIN, written);
        return written;
    }

    @Test
    void theGoldenFileIsReadAndWrittenByteForByte() throws IOException {
        OffsetTable table = Tables.withLineages();
        assertThat(write(table)).hasSameBinaryContentAs(GOLDEN);

        OffsetTable loaded = new OffsetFileLoader().load(GOLDEN).table();
        assertThat(loaded.summary()).isEqualTo(table.summary());
        assertThat(loaded.claims()).isEqualTo(table.claims());
    }

    @ParameterizedTest
    @CsvSource({"true, 1 log=a:b", "false, ''"})
    void forgettingABrokerAgainDropsItsLineageOnlyIfItHasNoPositions(boolean hasPositions, String lineage) {
        OffsetTable table = OffsetTable.empty(FormatLevel.LINEAGE);
        Claimant claimant = new Claimant(0, "host:1", 1, false);
        BrokerRows rows = hasPositions
                ? new BrokerRows.Builder("b").row("t@g", false).put(0, 5).build()
                : BrokerRows.none("b");
        table.apply(1, 1, 0, editor -> editor.putClaim("b", claimant, 0));
        table.apply(2, 1, 0, editor -> editor.write(new BrokerWrite(1, 1, 0, 0, 1, 0, rows, "1 log=a:b", false), 0));
        table.apply(3, 1, 0, editor -> editor.removeClaim("b"));
        table.apply(4, 1, 0, editor -> editor.removeClaim("b"));

        table.apply(5, 1, 0, editor -> editor.putClaim("b", claimant, 0));

        assertThat(table.claims()).extracting(Claim::lineage).containsExactly(lineage);
    }

    @Test
    void aForgottenClaimKeepsOnlyItsLineageForTheNextClaimant() throws IOException {
        OffsetTable table = Tables.withLineages();
        Claim forgotten = table.claims().stream()
                .filter(claim -> !claim.lineage().isEmpty())
                .findFirst()
                .orElseThrow();
        String broker = forgotten.broker();
        table.apply(1_000, 9, 0, editor -> editor.removeClaim(broker));

        OffsetTable loaded = new OffsetSnapshotLoader().load(write(table)).table();
        assertThat(loaded.claims()).extracting(Claim::broker).doesNotContain(broker);

        loaded.apply(1_001, 9, 0, editor -> editor.putClaim(broker, new Claimant(0, "host:1", 1, false), 0));
        assertThat(loaded.claims())
                .filteredOn(claim -> claim.broker().equals(broker))
                .extracting(Claim::lineage, Claim::progress)
                .containsExactly(tuple(forgotten.lineage(), Claim.Progress.NONE));
    }

    @Test
    void anObservingClaimIsSavedAndHashed() throws IOException {
        OffsetTable table = Tables.withLineages();
        BrokerWrite write = new BrokerWrite(10, 1, 0, 0, BrokerWrite.NO_MARK, 0, BrokerRows.none("broker-c"), "", true);
        table.apply(13, 5, 0, editor -> editor.write(write, 0));

        Path file = write(table);
        String text = Files.readString(file);
        assertThat(text).containsOnlyOnce("\"noticeTime\":1795348409833,\"observing\":1,\"unseen\"");
        assertThat(new OffsetSnapshotLoader().load(file).table().claims()).isEqualTo(table.claims());

        Files.writeString(file, CorruptSnapshotTest.withChecksum(text.replace("\"observing\":1,", "")));
        assertThatThrownBy(() -> new OffsetSnapshotLoader().load(file)).hasMessageContaining("tableHash");
    }

    @Test
    void raisingLevel4To5KeepsMovedTimesBookmarksAndTheHash() throws IOException {
        OffsetTable table = Tables.withBookmarks();
        String before = Files.readString(write(table));

        table.apply(15, 5, 0, editor -> editor.raiseFormatLevel(FormatLevel.LINEAGE));

        assertThat(Files.readString(write(table)))
                .contains(
                        "\"format\":6",
                        before.substring(before.indexOf("\"tableHash\""), before.indexOf("\"crc32c\"")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4096:9ae0                  | 4096:9ae1                | tableHash
            "failed"                   | "rewound"                | tableHash
            see broker.log             | see store.log            | tableHash
            "noticeTime":1795348409832 | "noticeTime":1           | tableHash
            "format":6                 | "format":5               | tidemark.format=5, expected 6
            4096:9ae0                  | \\n                      | lineage has character U+000A
            "failed"                   | "Failed"                 | kind=Failed
            "notice":"see broker.log", | ''                       | expected the member notice
            "overflow":0,"unseen"      | "overflow":0,"lineage":"","unseen" | lineage length=0
            "overflow":0,"unseen"      | "overflow":0,"observing":0,"unseen" | observing is not 1
            "overflow":0,"unseen"      | "overflow":0},"x":{"unseen" | last members are missing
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
