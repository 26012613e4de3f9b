package io.tidemark.core.protocol.lag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueueReportBodyTest {
    /** The example in {@link QueueReportBody}. */
    private static final String EXAMPLE = "0100 01 0174 01 00 05 ac02 01 03744067 a19c01 01 00 64 01 00 b0ea01 32 07";

    private static final QueueReportBody REPORT = new QueueReportBody(
            false,
            Map.of("t", List.of(new Queue(0, 5, 300))),
            Map.of("t@g", new LaggingRow(20_000, List.of(new Backlog(0, 100, true, false, -1, 30_000, 50, 7)))));

    private static final String DETAILS_EXAMPLE =
            "0100 01 1a 4000 01 0174 02 01 0167 04 09 02 01 0163 0161 01 03744067 01 00 07 01 00 00";

    private static final QueueDetails DETAILS = new QueueDetails(
            false,
            Map.of("t", 2L),
            Map.of("g", new QueueDetails.Group(3, 9, 2)),
            Map.of("t@g", List.of(new QueueDetails.Position(0, 7, new QueueDetails.Client("c", "a")))),
            Map.of(),
            Map.of(),
            Map.of());

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    @Test
    void findsNamesThatShareAHashCode() {
        Map<String, List<QueueReportBody.Queue>> topics = Map.of(
                "AaAa", List.of(new QueueReportBody.Queue(0, 0, 1)),
                "AaBB", List.of(new QueueReportBody.Queue(0, 0, 2)),
                "BBBB", List.of(new QueueReportBody.Queue(0, 0, 3)),
                "other", List.of());

        QueueReportBody decoded = QueueReportBody.decode(new QueueReportBody(false, topics, Map.of()).encode());

        topics.forEach((name, queues) -> assertThat(decoded.topics().get(name)).isEqualTo(queues));
        assertThat(decoded.topics().get("BBAa")).isNull();
    }

    @Test
    void hasTheDocumentedLayout() {
        assertThat(REPORT.encode()).isEqualTo(bytes(EXAMPLE));
        assertThat(QueueReportBody.decode(bytes(EXAMPLE))).isEqualTo(REPORT);
    }

    @Test
    void theDetailsHaveTheLayoutOfATopicWithoutQueues() {
        QueueReportBody report = new QueueReportBody(false, Map.of(), Map.of(), DETAILS);

        assertThat(report.encode()).isEqualTo(bytes(DETAILS_EXAMPLE));
        assertThat(QueueReportBody.decode(bytes(DETAILS_EXAMPLE))).isEqualTo(report);
    }

    @Test
    void skipsDetailsAppendedByALaterVersion() {
        assertThat(QueueReportBody.decode(
                                bytes("0100 02 13 4000 00000000000000 000000 00 0000 0000 ffff 00 0174 00 00"))
                        .topics())
                .containsOnlyKeys("t");
    }

    @ParameterizedTest
    @ValueSource(strings = {EXAMPLE, DETAILS_EXAMPLE})
    void rejectsEveryTruncation(String example) {
        byte[] whole = bytes(example);
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> QueueReportBody.decode(part)).isInstanceOf(InvalidFieldException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0200 00 00, version=2",
        "0100 00 00 00, expected the end",
        "0100 01 0174 01 00 06 05 00, start=6",
        "0100 01 0174 02 010000 010000 00, ascending",
        "0100 01 0174 01 808004 00 00 00, queueId=65536",
        "0100 01 0174 01 00 00 ffffffffffffffffff01 00, 63 bits",
        "0100 01 02 4000 00000000 00 00, exceed their length=2",
        "0100 01 0c 4000 000000 01 0174 01 000001 00 00, client=1",
        "0100 02 0174 00 0140 00 00, marks the details",
        "0100 ffffffff07, topics="
    })
    void namesTheMalformedField(String hex, String problem) {
        assertThatThrownBy(() -> QueueReportBody.decode(bytes(hex)))
                .isInstanceOf(InvalidFieldException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void rejectsTooManyBytesOrElementsBeforeReadingThem() {
        byte[] topics = Arrays.copyOf(bytes("0100 a1c21e"), QueueReportBody.BYTES_MAX);

        assertThatThrownBy(() -> QueueReportBody.decode(topics)).hasMessageContaining("elements=500001");
        assertThatThrownBy(() -> QueueReportBody.decode(new byte[QueueReportBody.BYTES_MAX + 1]))
                .hasMessageContaining("expected at most 4194304");
    }

    @Test
    void theCausesFollowTheOlderDetails() {
        byte[] encoded = bytes("0100 01 0e 4000 00000000 01 03744067 01 02 05 00 00");
        Map<String, List<QueueDetails.Cause>> causes = Map.of("t@g", List.of(new QueueDetails.Cause(2, 5)));
        QueueReportBody report = new QueueReportBody(
                false,
                Map.of(),
                Map.of(),
                new QueueDetails(false, Map.of(), Map.of(), Map.of(), causes, Map.of(), Map.of()));

        assertThat(report.encode()).isEqualTo(encoded);
        assertThat(QueueReportBody.decode(encoded)).isEqualTo(report);
    }
}
