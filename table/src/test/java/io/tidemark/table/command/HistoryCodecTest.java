package io.tidemark.table.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes of the commands of format level 4, as their classes describe them. */
class HistoryCodecTest {

    private static final long TIME = 1_700_000_000_123L;

    private static byte[] entry(String type, String body) {
        return EntryBytes.withChecksum(EntryBytes.ofHex("544d 01" + type + "0000018bcfe5687b" + body));
    }

    private static void assertEncodedAs(Command command, String type, String body) throws CommandFormatException {
        byte[] entry = entry(type, body);
        assertThat(CommandCodec.encode(command.at(TIME))).isEqualTo(entry);
        assertThat(CommandCodec.decode(entry)).usingRecursiveComparison().isEqualTo(command.at(TIME));
    }

    private static ConditionalPosition position(String row, int queueId, long condition) {
        return new ConditionalPosition(new Position(new PositionKey(row, queueId), 10), condition);
    }

    @Test
    void everyCommandHasItsDocumentedBytes() throws CommandFormatException {
        assertEncodedAs(
                new Authored(new Author(ChangeKind.UNDO, "a", "h:1", "é", 300, 7), new ForgetBroker(0, "b")),
                "0c",
                "05 0161 03683a31 02c3a9 ac02 07  09 0162");
        assertEncodedAs(
                RestoreOffsets.of(
                        0,
                        Map.of(
                                new PositionKey("t@g", 0), 300L,
                                new PositionKey("t@g", 7), OffsetView.NONE,
                                new PositionKey("u@g", 1), 0L)),
                "0d",
                "03  03744067 00 01 ac02  00 07 00  03754067 01 01 00");
        assertEncodedAs(new CreateBookmark(0, "n", "g"), "0e", "016e 0167");
        assertEncodedAs(new CreateBookmark(0, "n", ""), "0e", "016e 00");
        assertEncodedAs(new DeleteBookmark(0, "n", "g"), "0f", "016e0167");
        assertEncodedAs(new ClaimGroup(0, "g", "s", 5, "h:1", 9), "10", "0167 0173 05 03683a31 09");
        assertEncodedAs(new ReleaseGroupClaim(0, "g", "", 5), "11", "0167 00 05");
        assertEncodedAs(
                new ConditionalCommit(
                        0,
                        List.of(
                                position("t@g", 7, 9),
                                position("t@g", 0, ConditionalPosition.ABSENT),
                                position("u@g", 0, ConditionalPosition.FORWARD)),
                        new Fence("g", "s", 5, 6)),
                "12",
                "01 0167 0173 05 06  03  03744067 07 0a 00 09  00 00 0a 01  03754067 00 0a 02");
        assertEncodedAs(
                new ConditionalCommit(0, List.of(position("t@g", 0, ConditionalPosition.ANY)), null),
                "12",
                "00 01 03744067 00 0a 03");
    }

    @Test
    void everyKindHasItsDocumentedNumber() throws CommandFormatException {
        List<String> kinds =
                List.of("SET", "RESET", "IMPORT", "DELETE", "CLONE", "UNDO", "BOOKMARK", "CLAIM", "REWIND");
        for (ChangeKind kind : ChangeKind.values()) {
            assertEncodedAs(
                    new Authored(new Author(kind, "", "", "", 0, 0), new NoOp(0)),
                    "0c",
                    "0" + kinds.indexOf(kind.name()) + "00 00 00 00 00 06");
        }
    }

    @Test
    void theLargestAuthorSurvivesWithinItsBound() throws CommandFormatException {
        String text = "🚀".repeat(Author.TEXT_LENGTH_MAX);
        Authored command = new Authored(
                new Author(ChangeKind.SET, text, text, text, Long.MAX_VALUE, Long.MAX_VALUE), new NoOp(TIME));
        byte[] entry = CommandCodec.encode(command);

        assertThat(CommandCodec.decode(entry)).isEqualTo(command);
        assertThat(entry.length - CommandCodec.encodedBytes(command.unwrapped()))
                .isLessThanOrEqualTo(Authored.AUTHOR_BYTES_MAX);
    }

    @Test
    void aReasonThatFollowersCouldNotDecodeIsRejected() {
        assertThatThrownBy(() -> Author.requireReason("x".repeat(257)))
                .hasMessage("reason length=257, expected at most 256 characters");
        assertThatThrownBy(() -> new Author(ChangeKind.SET, "", "", "a\ud83d", 0, 0))
                .hasMessage("reason has the unpaired surrogate U+D83D at 1, expected Unicode text");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0c | 09 00 00 00 00 00 06                        | kind=9
            0c | 00 00 00 01c3 00 00 06                      | not valid UTF-8
            0c | 00 00 00 00 00 00 0c                        | has an author too
            0d | 00                                          | positions=0
            0d | 01 00 00 00                                 | keyLength=0
            0d | 02 03744067 01 00  00 01 00                 | not in ascending order
            0d | 02 03744067 00 00  03744067 01 00           | twice in a row
            0d | 01 03744067 808004 00                       | queueId=65536
            0e | 012d 00                                     | bookmark name='-'
            0e | 016e 012a                                   | group has character U+002A
            0f | 00                                          | nameLength=0
            10 | 0167 010a 00 0168 09                        | scope has character U+000A
            10 | 0167 00 00 0168 00                          | session=0
            12 | 00 01 03744067 00 0a 04                     | condition=4
            12 | 00 02 03744067 00 0a 03  00 00 0b 03        | appears twice
            12 | 01 0168 00 05 06  01 03744067 00 0a 03      | is of another group
            """)
    void anInvalidBodyIsReportedAsCorrupt(String type, String body, String problem) {
        assertThatThrownBy(() -> CommandCodec.decode(entry(type, body)))
                .isInstanceOf(DamagedCommandException.class)
                .hasMessageContaining(problem);
    }
}
