package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The plug-in writes and reads the same frames as the nodes' codec, whose tests use the same golden file. */
class GoldenFramesTest {
    private static final Path GOLDEN = Path.of("../core/src/test/resources/golden/broker-frames.txt");
    private static final int OPAQUE_INDEX = 13;

    private static final List<Row> ADVANCED =
            List.of(new Row("orders@billing", false, new int[] {0}, new long[] {120}));

    private static final Write WRITE = new Write(
            901,
            1,
            900,
            5_000_000_100L,
            1_700_000_001_000L,
            2,
            "",
            List.of(
                    new Row("orders@billing", false, new int[] {0, 300, 70_000}, new long[] {100, 5_000_000_000L, 1}),
                    new Row("orders@audit", true, new int[] {1}, new long[] {7}),
                    new Row("old@billing", true, new int[0], new long[0]),
                    new Row("caf\u00e9@billing", false, new int[] {0}, new long[] {1})),
            false);

    private final MockNode node;
    private final Tidemark tidemark;

    GoldenFramesTest() throws IOException {
        node = new MockNode();
        tidemark = MockNode.connect(node.address());
    }

    @AfterEach
    void close() throws IOException {
        tidemark.close();
        node.close();
    }

    @Test
    void reportsAMember() throws IOException {
        respondWith("member-response");
        RepeatCount repeats = new RepeatCount();
        repeats.add("g", false, 560, false);
        repeats.addOwn(40, true);
        ReplicaReport report = new ReplicaReport(
                "10.0.0.2:10911",
                new ReplicaReport.Identity(4242, "full", "1.2.3", "5.3.3"),
                17,
                false,
                new Forecast(
                        Forecast.Outcome.UNPROTECTED,
                        "lagging",
                        "It lags.",
                        "Wait.",
                        "slave",
                        0,
                        250,
                        repeats,
                        List.of("caf\u00e9")),
                "10.0.0.2:40000",
                List.of(
                        new ReplicaReport.Peer("10.0.0.1:10912", true, 9_000),
                        new ReplicaReport.Peer("10.0.0.3:40001", false, 70)),
                List.of(new UncoveredKind("late-commits", "Late.", "Commit.", Set.of("caf\u00e9"), 550)),
                Map.of(),
                List.of("brokerRole=SLAVE"));

        assertThat(((ReplicaSink) tidemark).reportMember(report).membersMillis).isEqualTo(-1);
        assertSent("member-request-settings");
    }

    @Test
    void describesAClaim() throws IOException {
        respondWith("describe-response");

        assertThat(tidemark.describeClaim())
                .usingRecursiveComparison()
                .isEqualTo(new MasterClaim(
                        700, 3, 4242, 17, 250, 1_700_000_000_000L, 2, 5_000_000_000L, 4, "10.0.0.1:10911", true, ""));
        assertSent("describe-request");
    }

    @Test
    void describesAMissingClaimWithZeros() throws IOException {
        respondWith("describe-response-unclaimed");

        assertThat(tidemark.describeClaim())
                .usingRecursiveComparison()
                .isEqualTo(new MasterClaim(0, 0, 0, 0, 0, 0, 0, 0, 0, "", false, ""));
    }

    @Test
    void claims() throws IOException {
        respondWith("claim-response");

        tidemark.claim(700, 4, "10.0.0.2:10911", 4343, true);

        assertSent("claim-request");
    }

    @Test
    void writesAndNamesTheRejectedRows() throws IOException {
        respondWith("write-response");

        assertThat(tidemark.write(WRITE))
                .extracting(rejection -> rejection.row, rejection -> rejection.queueId, rejection -> rejection.reason)
                .containsExactly(
                        tuple("orders@billing", 70_000, "cannot be stored"),
                        tuple("caf\u00e9@billing", -1, "cannot be stored"));
        assertSent("write-request");
    }

    @Test
    void reportsAFencedWrite() throws IOException {
        respondWith("fenced-response");

        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> tidemark.write(WRITE))
                .matches(RejectedException::isFenced)
                .withMessage("FENCED: " + node.address() + ": token=901 is not the current token");
    }

    @Test
    void advances() throws IOException {
        respondWith("advance-response");

        assertThat(tidemark.advance(901, 1, ADVANCED)).isEmpty();
        assertSent("advance-request");
    }

    @Test
    void signs() throws IOException {
        respondWith("advance-response");
        try (Tidemark signing =
                MockNode.connect(node.address(), "tidemarkAccount=brokers", "tidemarkSecretKey=golden-secret-key")) {
            signing.advance(901, 1, ADVANCED);
        }

        assertSent("signed-request");
    }

    @Test
    void listsAPage() throws IOException {
        respondWith("list-response");
        Row row = new Row("orders@billing", false, new int[] {0, 300}, new long[] {120, 5_000_000_000L}, new boolean[] {
            false, true
        });

        assertThat(tidemark.list("orders@audit"))
                .usingRecursiveComparison()
                .isEqualTo(new RowPage(904, List.of(row), true, false));
        assertSent("list-request");
    }

    @Test
    void readsOneRow() throws IOException {
        respondWith("list-response");

        assertThat(tidemark.row("orders@billing").rows).hasToString("[orders@billing {0=120, 300=5000000000 held}]");
        assertSent("list-request-row");
    }

    @Test
    void watches() throws IOException {
        respondWith("watch-response");
        List<Row> rows = List.of(
                new Row("orders@billing", false, new int[] {0}, new long[] {50}, new boolean[] {true}),
                new Row("orders@audit", true, new int[0], new long[0]));

        assertThat(tidemark.watch(904, 10_000))
                .usingRecursiveComparison()
                .isEqualTo(new RowPage(906, rows, false, false));
        assertSent("watch-request");
    }

    @Test
    void reportsThatAWatchMustListAgain() throws IOException {
        respondWith("watch-response-relist");

        assertThat(tidemark.watch(904, 0))
                .usingRecursiveComparison()
                .isEqualTo(new RowPage(906, List.of(), false, true));
    }

    private void respondWith(String name) throws IOException {
        byte[] frame = frame(name);
        node.script = request -> frame;
    }

    private void assertSent(String name) throws IOException {
        assertThat(node.requests).containsExactly(frame(name));
    }

    /** Returns the frame with the opaque of a connection's first request. */
    private static byte[] frame(String name) throws IOException {
        String line = Files.readAllLines(GOLDEN).stream()
                .filter(candidate -> candidate.startsWith(name + " "))
                .findFirst()
                .orElseThrow();
        byte[] frame = HexFormat.of().parseHex(line.substring(name.length() + 1));
        return ByteBuffer.wrap(frame).putInt(OPAQUE_INDEX, 1).array();
    }
}
