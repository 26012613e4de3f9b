package io.tidemark.core.protocol;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.fuzz.AllocationBound;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the bodies of requests and responses. Each input is decoded as every kind of body. */
class BodiesFuzzTest {

    private static final List<Kind<?>> KINDS = List.of(
            new Kind<>(CommitOffsetsBody::decode, CommitOffsetsBody::encode),
            new Kind<>(ConditionalCommitBody::decode, ConditionalCommitBody::encode),
            new Kind<>(QueryOffsetsBody::decode, QueryOffsetsBody::encode),
            new Kind<>(QueryOffsetsResponseBody::decode, QueryOffsetsResponseBody::encode),
            new Kind<>(GroupOffsetsBody::decode, GroupOffsetsBody::encode),
            new Kind<>(BodiesFuzzTest::decodeBrokerRequest, BrokerRowsBody::encode),
            new Kind<>(BrokerRowsBody::decodeResponse, BrokerRowsBody::encode),
            new Kind<>(RejectionsBody::decode, RejectionsBody::encode),
            new Kind<>(MemberReport::decode, MemberReport::encode),
            new Kind<>(GroupListBody::decode, GroupListBody::encode),
            new Kind<>(NodeStatusBody::decode, NodeStatusBody::encode));

    private static final Kind<QueueReportBody> QUEUE_REPORT =
            new Kind<>(QueueReportBody::decode, QueueReportBody::encode);

    static Stream<byte[]> bodies() {
        return Stream.of(
                CommitOffsetsBody.builder()
                        .add("", "orders", "billing", 0, 1_000)
                        .add("broker-b", "orders", "billing", 65_535, Long.MAX_VALUE)
                        .build()
                        .encode(),
                QueryOffsetsBody.builder()
                        .add("", "orders", "billing", 0)
                        .add("", "orders", "audit", 1)
                        .build()
                        .encode(),
                QueryOffsetsResponseBody.of(new long[] {0, QueryOffsetsResponseBody.NONE, Long.MAX_VALUE})
                        .encode(),
                QueryOffsetsResponseBody.of(
                                new long[] {7, QueryOffsetsResponseBody.NONE}, new long[] {1_700_000_000, 0})
                        .encode(),
                ConditionalCommitBody.of(
                                CommitOffsetsBody.builder()
                                        .add("", "orders", "billing", 0, 1_000)
                                        .add("", "orders", "billing", 1, 1_001)
                                        .build(),
                                new long[] {999, ConditionalCommitBody.FORWARD})
                        .encode(),
                new QueueReportBody(
                                false,
                                Map.of("orders", List.of(new QueueReportBody.Queue(0, 5, 300))),
                                Map.of(
                                        "orders@billing",
                                        new QueueReportBody.LaggingRow(
                                                20_000,
                                                List.of(new QueueReportBody.Backlog(
                                                        0, 100, true, false, 900, 30_000, 50, 7)))))
                        .encode(),
                GroupOffsetsBody.builder()
                        .add("", "orders", "billing", 0, 1_000, false)
                        .add("", "orders", "billing", 1, 1_001, true)
                        .rowTimes(1_700_000_000, 1_700_000_001)
                        .build()
                        .encode(),
                BrokerRowsBody.builder()
                        .row("orders@billing", false)
                        .position(0, 1_000)
                        .position(65_535, Long.MAX_VALUE)
                        .row("orders@audit", true)
                        .build()
                        .encode(),
                new RejectionsBody(List.of(
                                new RejectionsBody.Rejection(0, 70_000, "too high"),
                                new RejectionsBody.Rejection(1, RejectionsBody.WHOLE_ROW, "too high")))
                        .encode(),
                new MemberReport(
                                "10.0.0.2:10911",
                                4242,
                                17,
                                false,
                                "full",
                                "1.2.3",
                                "5.3.3",
                                new MemberReport.Forecast(
                                        Verdict.UNPROTECTED,
                                        "lagging",
                                        "It lags.",
                                        "Wait.",
                                        "slave",
                                        0,
                                        250,
                                        600,
                                        -1,
                                        List.of("caf?")),
                                "10.0.0.2:40000",
                                List.of(
                                        new MemberReport.Peer("10.0.0.1:10912", true, 9_000),
                                        new MemberReport.Peer("10.0.0.3:40001", false, 70)),
                                List.of(),
                                Map.of(),
                                Map.of(),
                                null,
                                List.of())
                        .encode(),
                new GroupListBody(List.of(new GroupListBody.Group("billing", 2, 16, 1, 1_000, 2_000))).encode(),
                new NodeStatusBody(
                                "n1",
                                "LEADER",
                                "127.0.0.1:10921",
                                3,
                                17,
                                "0dc88d225592e51a",
                                "7f0d0c1e-8d6c-4f5e-9a51-0c4f6a1b2d3e",
                                "broker-a",
                                "n1",
                                "127.0.0.1:10921",
                                3,
                                List.of(new NodeStatusBody.Member("n1", "127.0.0.1:10922", "127.0.0.1:10921", true)),
                                List.of("the disk is full"))
                        .encode());
    }

    @MethodSource("bodies")
    @FuzzTest
    void decodedBodySurvivesARoundTrip(byte[] body) {
        for (Kind<?> kind : KINDS) {
            kind.tryOn(body);
        }
        // A report's hash maps have no fixed order, so its values are compared instead of its bytes.
        QueueReportBody report = AllocationBound.hold(body, () -> QUEUE_REPORT.read(body));
        if (report != null) {
            assertEquals(report, QueueReportBody.decode(report.encode()));
        }
    }

    /** Reads a write as a node does: the audit log looks for deleted rows first, and must agree with the decoder. */
    private static BrokerRowsBody decodeBrokerRequest(byte[] bytes) {
        List<String> deleted = BrokerRowsBody.deletedRows(bytes);
        BrokerRowsBody body = BrokerRowsBody.decodeRequest(bytes);
        assertEquals(
                IntStream.range(0, body.rowCount())
                        .filter(row -> body.replace(row) && body.start(row) == body.end(row))
                        .mapToObj(body::key)
                        .toList(),
                deleted);
        return body;
    }

    private record Kind<B>(Function<byte[], B> decode, Function<B, byte[]> encode) {

        void tryOn(byte[] bytes) {
            B body = AllocationBound.hold(bytes, () -> read(bytes));
            if (body != null) {
                byte[] written = encode.apply(body);
                assertArrayEquals(written, encode.apply(decode.apply(written)));
            }
        }

        private @Nullable B read(byte[] bytes) {
            try {
                return decode.apply(bytes);
            } catch (InvalidFieldException e) {
                return null;
            }
        }
    }
}
