package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RejectionsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.testkit.OwnThread;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(50) // shorter than MockNode's default request timeout
class ClusterConnectionTest {
    private static final String SHORT_TIMEOUT = "tidemarkRequestTimeoutMillis=100";
    private static final Duration POLL = Duration.ofMillis(5);

    private final MockNode node;

    ClusterConnectionTest() throws IOException {
        node = new MockNode();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void connectsAtTheFirstCallAndKeepsTheConnection() throws IOException {
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            assertThat(node.connections).isEmpty();

            tidemark.describeClaim();
            tidemark.describeClaim();

            assertThat(node.connections).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"pauseMillis, 120, 120", "pauseMillis, 99999, 1000", "pauseMillis, -1, 0", "revision, 7, 0"})
    void readsANodesPauseWithinBounds(String field, String value, long millis) throws IOException {
        Write write = new Write(1, 1, 0, 0, 0, 0, "", List.of(), true);
        ExtFields fields = ExtFields.of(field, value);
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            node.script = request -> RemotingFrameCodec.encode(
                    RemotingCommand.response(request, 0, null, fields, new RejectionsBody(List.of()).encode()));
            tidemark.write(write);
            assertThat(tidemark.pauseMillis()).isEqualTo(millis);

            node.script = request -> RemotingFrameCodec.encode(RemotingCommand.response(request, 2, "busy", fields));
            assertThatExceptionOfType(RejectedException.class)
                    .isThrownBy(() -> tidemark.write(write))
                    .matches(e -> e.postponedMillis == millis);
        }
    }

    @Test
    void aSlaveWaitsForASlowNodeThatHasAskedForAPause() throws IOException {
        ExtFields fields = ExtFields.of("token", "0").with("revision", "7").with("pauseMillis", "300");
        node.script = request -> {
            if (node.requests.size() > 1) {
                LockSupport.parkNanos(1_300_000_000);
            }
            return RemotingFrameCodec.encode(
                    RemotingCommand.response(request, 0, null, fields, Bodies.encodeRows(List.of())));
        };
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            tidemark.follow(1, 0);

            assertThat(tidemark.follow(7, 0).revision).isEqualTo(7);
            assertThat(tidemark.pauseMillis()).isEqualTo(300);
        }
    }

    @Test
    void startsAtARandomServer() throws IOException {
        try (MockNode other = new MockNode()) {
            while (node.requests.isEmpty() || other.requests.isEmpty()) {
                try (Tidemark tidemark = MockNode.connect(node.address() + "," + other.address())) {
                    tidemark.describeClaim();
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "14, UNAVAILABLE, true",
        "4001, OUTCOME_UNKNOWN, true",
        "3, UNSUPPORTED, true",
        "4003, NO_SPACE, true",
        "4004, FENCED, false",
        "2, BUSY, false",
        "1, REFUSED, false"
    })
    void triesOnceAndMovesOnIfAnotherNodeMaySucceed(int code, String kind, boolean moves) throws IOException {
        try (MockNode other = new MockNode();
                Tidemark tidemark = MockNode.connect(node.address() + "," + other.address())) {
            node.script = MockNode.error(code, kind, "no");
            other.script = node.script;

            for (int call = 0; call < 4; call++) {
                assertThatExceptionOfType(RejectedException.class)
                        .isThrownBy(tidemark::describeClaim)
                        .matches(e -> e.errorKind.equals(kind));
            }

            assertThat(List.of(node.requests.size(), other.requests.size()))
                    .containsExactlyInAnyOrder(moves ? 2 : 4, moves ? 2 : 0);
        }
    }

    @Test
    void movesOnAfterItsNodeClosesTheConnection() throws IOException {
        try (MockNode other = new MockNode();
                Tidemark tidemark = MockNode.connect(node.address() + "," + other.address())) {
            tidemark.describeClaim();
            MockNode first = node.requests.isEmpty() ? other : node;
            first.dropConnections();

            assertThatIOException().isThrownBy(tidemark::describeClaim).withMessageStartingWith(first.address() + ": ");
            tidemark.describeClaim();

            assertThat(node.requests).hasSize(1);
            assertThat(other.requests).hasSize(1);
        }
    }

    @Test
    void explainsAnUnknownRequestCodeOnOneLine() {
        node.script = MockNode.error(3, "", "request type 11019\nnot supported");
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            assertThatIOException()
                    .isThrownBy(tidemark::describeClaim)
                    .withMessageStartingWith("UNSUPPORTED: " + node.address()
                            + ": request type 11019 not supported; the node is too old");
        }
    }

    @Test
    void givesAWatchItsWaitOnTopOfTheTimeout() {
        node.script = request -> new byte[0];
        try (Tidemark tidemark = MockNode.connect(node.address(), SHORT_TIMEOUT)) {
            assertThatExceptionOfType(SocketTimeoutException.class)
                    .isThrownBy(() -> tidemark.watch(1, 50))
                    .withMessage(node.address() + ": no response within 150 ms");
        }
    }

    @Test
    void timesOutInABlockedWriteAndEndsItsThread() {
        node.reading = false;
        List<Row> rows = IntStream.range(0, 15)
                .mapToObj(i -> new Row("t".repeat(1 << 20) + "@" + i, true, new int[0], new long[0]))
                .toList();
        try (Tidemark tidemark = MockNode.connect(node.address(), "tidemarkRequestTimeoutMillis=300")) {
            assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(() -> tidemark.advance(1, 1, rows));

            awaitNoIoThread();
        }
    }

    @Test
    void timesOutInATlsHandshake() {
        node.reading = false;
        try (Tidemark tidemark = MockNode.connect(node.address(), SHORT_TIMEOUT, "tidemarkTls=true")) {
            assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(tidemark::describeClaim);

            awaitNoIoThread();
        }
    }

    @Test
    void closeAbortsACallAndIsFinal() {
        node.script = request -> new byte[0];
        Tidemark tidemark = MockNode.connect(node.address());
        CompletableFuture<Throwable> call = OwnThread.supply(() -> catchThrowable(() -> tidemark.watch(1, 30_000)));
        await().pollInterval(POLL).until(() -> node.requests.size() == 1);

        tidemark.close();

        assertThat(call.join()).isInstanceOf(IOException.class).hasMessageContaining("closed");
        assertThatIOException().isThrownBy(tidemark::describeClaim).withMessageContaining("closed");
        assertThat(node.connections).hasSize(1);
        awaitNoIoThread();
    }

    @Test
    void anInterruptAbortsACallAndStaysSet() {
        node.script = request -> new byte[0];
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            Thread.currentThread().interrupt();

            Throwable thrown = catchThrowable(tidemark::describeClaim);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(thrown).isExactlyInstanceOf(InterruptedIOException.class);
        }
    }

    @Test
    void readsARotatedSecretAfterARejection(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "old\n");
        node.script = request -> new RequestSigner("new").hasSigned(request)
                ? MockNode.noClaim(request)
                : MockNode.error(16, "NO_PERMISSION", "wrong signature").apply(request);
        try (Tidemark tidemark =
                MockNode.connect(node.address(), "tidemarkAccount=brokers", "tidemarkSecretKeyFile=" + secret)) {
            assertThatExceptionOfType(RejectedException.class).isThrownBy(tidemark::describeClaim);

            Files.writeString(secret, "\uFEFFnew\r\n");

            assertThat(tidemark.describeClaim().token).isZero();
        }
    }

    @Test
    void anOpenConnectionFollowsARotatedSecretOnceANodeHasAcceptedIt(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "old");
        List<String> used = new CopyOnWriteArrayList<>();
        node.script = request -> Stream.of("old", "new")
                        .filter(key -> new RequestSigner(key).hasSigned(request))
                        .anyMatch(used::add)
                ? MockNode.noClaim(request)
                : MockNode.error(16, "NO_PERMISSION", "wrong signature").apply(request);
        PluginSettings settings =
                MockNode.settings(node.address(), "tidemarkAccount=brokers", "tidemarkSecretKeyFile=" + secret);
        try (Tidemark open = new ClusterConnection(settings, "broker-a");
                Tidemark fresh = new ClusterConnection(settings, "broker-a")) {
            open.describeClaim();
            Files.writeString(secret, "wrong");
            assertThatExceptionOfType(RejectedException.class).isThrownBy(fresh::describeClaim);
            open.describeClaim();
            Files.writeString(secret, "new");
            fresh.describeClaim();
            open.describeClaim();
        }
        assertThat(used).containsExactly("old", "old", "new", "new");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7fffffff", // longer than a frame
                "ffffffff",
                "48545450", // "HTTP"
                "00000006 00000002 7b7d", // a JSON header
                "00000004 01ffffff", // the header is longer than the frame
                "00000019 01000015 0000 00 0201 00000009 00000001 00000000 00000000", // another opaque
                "00000019 01000015 0000 00 0201 00000001 00000000 00000000 00000000", // a request
                "00000019 01000015 0000 00 0201 00000001 00000001 7fffffff 00000000", // the remark is too long
                "00000019 01000015 0000 00 0201 00000001 00000001 00000000 ffffffff",
                "00000019 01000015 0000 00 0201 00000001 00000001 00000000 00000000" // no token
            })
    void rejectsAMalformedFrame(String hex) {
        node.script = request -> bytes(hex);
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            assertThatIOException()
                    .isThrownBy(tidemark::describeClaim)
                    .withMessageStartingWith(node.address() + ": malformed response: ");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "02 00", // an unknown version
                "01 00 00", // a trailing byte
                "01 ffffffff07 000000", // more rows than bytes
                "01 01 ffffffff07 41", // the key is longer than the body
                "01 01 01 41 00 ffffffff07 000000", // more positions than bytes
                "01 01 01 41 00 01 00 ffffffffffffffffff01 00", // a negative offset
                "01 01 01 41 00 02 05 00 00 05 00 00" // a repeated queue id
            })
    void rejectsMalformedRows(String hex) {
        respondWithBody(hex);
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            assertThatIOException().isThrownBy(() -> tidemark.list("")).withMessageContaining("malformed response");
        }
    }

    @Test
    void rejectsARejectionOfARowThatWasNotSent() {
        respondWithBody("01 01 00 00 00");
        try (Tidemark tidemark = MockNode.connect(node.address())) {
            assertThatIOException()
                    .isThrownBy(() -> tidemark.advance(1, 1, List.of()))
                    .withMessageContaining("malformed response");
        }
    }

    @Test
    void aRowCannotHoldWhatTheProtocolCannotCarry() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Row("t@g", false, new int[] {0}, new long[] {-1}));
        assertThatIllegalArgumentException().isThrownBy(() -> new Row("t@g", false, new int[] {-1}, new long[] {0}));
        assertThatIllegalArgumentException().isThrownBy(() -> new Row("t@g", false, new int[] {1, 1}, new long[2]));
        assertThatIllegalArgumentException().isThrownBy(() -> new Row("t@g", false, new int[] {1}, new long[2]));
    }

    private void respondWithBody(String hex) {
        node.script = request -> RemotingFrameCodec.encode(
                RemotingCommand.response(request, 0, null, ExtFields.of("revision", "1"), bytes(hex)));
    }

    private void awaitNoIoThread() {
        await().pollInterval(POLL)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("tidemark-io-" + node.address())));
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
