package io.tidemark.table.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.table.Author;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.Claimant;
import io.tidemark.table.StoredNotice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes of the commands of brokers, as their classes describe them. */
class BrokerCodecTest {

    private static final long TIME = 1_700_000_000_123L;
    private static final String ROWS_HEX = "01 62 02 02  03 744067 00 02 00 0a 06 ac02  03 754067 01 00";

    private static final BrokerRows ROWS = new BrokerRows.Builder("b")
            .row("t@g", false)
            .put(0, 10)
            .put(7, 300)
            .row("u@g", true)
            .build();

    private static byte[] entry(String type, String body) {
        return EntryBytes.withChecksum(EntryBytes.ofHex("544d 01" + type + "0000018bcfe5687b" + body));
    }

    private static void assertEncodedAs(Command command, String type, String body) throws CommandFormatException {
        byte[] entry = entry(type, body);
        assertThat(CommandCodec.encode(command)).isEqualTo(entry);
        assertThat(CommandCodec.decode(entry)).usingRecursiveComparison().isEqualTo(command);
    }

    @Test
    void everyCommandHasItsDocumentedBytes() throws CommandFormatException {
        assertEncodedAs(
                new ClaimBroker(TIME, "b", 5, new Claimant(2, "h:1", 9, true)), "08", "0162 05 02 03683a31 09 01");
        assertEncodedAs(new ForgetBroker(TIME, ""), "09", "00");
        assertEncodedAs(
                new WriteBrokerOffsets(TIME, new BrokerWrite(1, 2, 3, 4, 5, 6, ROWS)),
                "0a",
                "01 02 03 04 01 05 06" + ROWS_HEX);
        assertEncodedAs(
                new WriteBrokerOffsets(TIME, new BrokerWrite(1, 2, 3, 4, BrokerWrite.NO_MARK, 0, BrokerRows.none(""))),
                "0a",
                "01 02 03 04 00  00 00 00");
        assertEncodedAs(new AdvanceBrokerOffsets(TIME, 1, 2, ROWS), "0b", "01 02" + ROWS_HEX);
    }

    @Test
    void commandsOfLevel5HaveTheirDocumentedBytes() throws CommandFormatException {
        assertEncodedAs(
                new WriteBrokerOffsets(TIME, new BrokerWrite(1, 2, 3, 4, 5, 6, ROWS, "a b", false)),
                "13",
                "01 02 03 04 01 05 06 00 03612062" + ROWS_HEX);
        assertEncodedAs(
                new WriteBrokerOffsets(TIME, new BrokerWrite(1, 2, 3, 4, 5, 6, ROWS, "", true)),
                "13",
                "01 02 03 04 01 05 06 01 00" + ROWS_HEX);
        BrokerRows previous =
                new BrokerRows.Builder("b").row("u@g", false).put(1, 9).build();
        assertEncodedAs(
                new WriteBrokerOffsets(0, new BrokerWrite(1, 2, 3, 4, 5, 6, ROWS), previous).at(TIME),
                "15",
                "01 02 03 04 01 05 06 00 00" + ROWS_HEX + " 0162 01 01 03754067 00 01 01 09");
        NoteBroker note = new NoteBroker("b", new StoredNotice("a-z", "x y", TIME));
        assertEncodedAs(note, "14", "0162 03612d7a 03782079 00");
        assertEncodedAs(new NoteBroker("b", note.notice(), true).at(TIME), "14", "0162 03612d7a 03782079 01");
        assertEncodedAs(
                new Authored(new Author(ChangeKind.CLAIM, "", "", "", 0, 0), note),
                "0c",
                "07 00 00 00 00 00 14 0162 03612d7a 03782079 00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            08 | 0162 05 02 03683a31 00 01             | session=0
            08 | 0162 05 02 03680a31 09 01             | owner has character U+000A
            08 | 0162 05 02 03683a31 09 02             | acting=2
            09 | 012a                                  | broker has character U+002A
            0a | 01 02 03 04 02 00 00 00               | hasMark=2
            0b | 01 02 00 7f 00                        | rows=127
            0b | 01 02 00 01 01 03744067 00 00         | positions=0, expected 1
            0b | 01 02 00 01 00 057440674062 00 00     | group has character U+0040
            0b | 01 02 00 01 01 03744067 00 01 808004 00 | queueIdStep=65536
            13 | 01 02 03 04 00 02 00 00 00 00         | observing=2
            13 | 01 02 03 04 00 00 00 00 00 00         | lineageLength=0
            13 | 01 02 03 04 00 00 010a 00 00 00       | lineage has character U+000A
            15 | 01 02 03 04 00 00 00 000000 0162 0000 | previous offsets are of broker 'b'
            14 | 0162 0161 0178 02                     | informational=2
            14 | 0162 0141 0178 00                     | kind=A
            14 | 0162 0161 00                          | textLength=0
            14 | 0162 0161 01e9 00                     | text has character U+00E9
            """)
    void anInvalidBodyIsReportedAsCorrupt(String type, String body, String problem) {
        assertThatThrownBy(() -> CommandCodec.decode(entry(type, body)))
                .isInstanceOf(DamagedCommandException.class)
                .hasMessageContaining(problem);
    }
}
