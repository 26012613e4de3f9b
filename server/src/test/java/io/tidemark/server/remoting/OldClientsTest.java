package io.tidemark.server.remoting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.testkit.wire.RawClient;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that take any error code to request 14 for "never committed" never get one. */
class OldClientsTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";
    private static final String ACCOUNT = "billing.secretKey=" + SECRET + "\n";
    private static final String ALLOWED = ACCOUNT + "billing.*@*=COMMIT\n";
    private static final String POSITION = "\"topic\":\"topic\",\"consumerGroup\":\"group\",\"queueId\":\"0\"";
    private static final long STORED = 1_000;

    @TempDir
    Path directory;

    private final List<ServedStore> nodes = new ArrayList<>();

    /** A node that responds to a query of this queue with this error. */
    private record Failing(ServedStore node, int queueId, ErrorKind error) {}

    @AfterEach
    void stop() throws Exception {
        for (ServedStore node : nodes) {
            node.close();
        }
    }

    @Test
    void rocketMq4LeavesNettysLoggingToLaterTests() throws Exception {
        InternalLoggerFactory before = InternalLoggerFactory.getDefaultFactory();
        new RocketMq4Client(address(node(ALLOWED)), "billing", SECRET).close();
        assertThat(InternalLoggerFactory.getDefaultFactory()).isSameAs(before);
    }

    /** The client notices a closed connection only by its timeout of 5 s, so all cases run at the same time. */
    @Test
    void rocketMq4SeesATransportFailureForEveryError() throws Exception {
        ServedStore healthy = node(ALLOWED);
        List<Failing> cases = everyError();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (RocketMq4Client client = new RocketMq4Client(address(healthy), "billing", SECRET);
                CapturedLog log = new CapturedLog(RemotingListener.class)) {
            client.addRoute(ServedStore.BROKER, address(healthy));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> client.readOffset(ServedStore.BROKER, "topic", "group", 0) == STORED);
            assertThat(client.readOffset(ServedStore.BROKER, "topic", "group", 1))
                    .isEqualTo(RocketMq4Client.NEVER_COMMITTED);

            List<Future<Long>> reads = new ArrayList<>();
            for (Failing each : cases) {
                String broker = "broker-" + reads.size();
                client.addRoute(broker, address(each.node()));
                reads.add(threads.submit(() -> client.readOffset(broker, "topic", "group", each.queueId())));
            }

            for (int i = 0; i < cases.size(); i++) {
                Failing each = cases.get(i);
                assertThat(reads.get(i).get()).as("%s", each).isEqualTo(RocketMq4Client.UNKNOWN);
                log.lines().clear();
                assertThat(each.node().written(log))
                        .anyMatch(line -> line.contains("(version=407)") && line.contains("with " + each.error()));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private List<Failing> everyError() throws Exception {
        List<Failing> cases = new ArrayList<>();
        for (FailureKind kind : FailureKind.values()) {
            ServedStore node = node(ALLOWED);
            node.store.failWith(new StoreFailure(kind, "a failure of the store"));
            RemotingCommand told = node.connect().call(new RequestSigner(SECRET).sign(node.query(0), "billing"));
            cases.add(new Failing(node, 0, ErrorKind.valueOf(told.extFields().require("errorKind"))));
        }
        ServedStore broken = node(ALLOWED);
        broken.store.throwing(new IllegalStateException("a fault of the node"));
        cases.add(new Failing(broken, 0, ErrorKind.INTERNAL));
        cases.add(new Failing(node(ALLOWED), 65_536, ErrorKind.INVALID_FIELD));
        cases.add(new Failing(node(ACCOUNT + "billing.*@other=COMMIT"), 0, ErrorKind.NO_PERMISSION));
        cases.add(new Failing(node("other.secretKey=" + SECRET), 0, ErrorKind.NO_PERMISSION));
        ServedStore crowded = node(ALLOWED + "billing.connectionsMax=1");
        assertThat(crowded.connect()
                        .call(new RequestSigner(SECRET).sign(crowded.query(0), "billing"))
                        .code())
                .isZero();
        cases.add(new Failing(crowded, 0, ErrorKind.BUSY));
        return cases;
    }

    @ParameterizedTest
    @CsvSource({"JAVA, 407", "JAVA, 411", "GO, 317", "OTHER, 0"})
    void aClientBefore5IsDisconnectedWithoutAResponse(String language, int version) throws Exception {
        RawClient client = unavailable().connect();

        client.send(frame(14, language, version, POSITION));

        assertThat(client.awaitClosed()).isZero();
    }

    @Test
    void aStaleMissIsNotReportedToAClientBefore5() throws Exception {
        RawClient client = node("anonymous.*@*=GET").connect();

        client.send(frame(14, "JAVA", 407, POSITION + ",\"bname\":\"other\",\"consistency\":\"stale\""));

        assertThat(client.awaitClosed()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"14, JAVA, 413", "14, JAVA, 513", "14, JAVA, 0", "14, RUST, 513", "15, JAVA, 407", "15, CPP, 333"})
    void newerClientsAndOtherRequestsGetTheErrorCode(int code, String language, int version) throws Exception {
        RawClient client = unavailable().connect();

        client.send(frame(code, language, version, POSITION + ",\"commitOffset\":\"5\""));

        assertThat(client.receive().code()).isEqualTo(14);
    }

    @Test
    void theCppClientIsAnonymousWithoutCredentialsAndReadsMinus2AfterAnError() throws Exception {
        ServedStore node = node(ALLOWED + "anonymous.*@*=ADMIN");
        RawClient client = node.connect();
        String signed = POSITION + ",\"AccessKey\":\"\",\"OnsChannel\":\"ALIYUN\",\"Signature\":\"c2lnbmVk\"";

        client.send(frame(14, "CPP", 333, signed));
        assertThat(client.receive().extFields().get("offset")).isEqualTo("1000");
        client.send(frame(14, "CPP", 333, signed + ",\"bname\":\"other\""));
        assertThat(client.receive().code()).isEqualTo(22);

        node.store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "no quorum"));
        client.send(frame(14, "CPP", 333, signed));
        RemotingCommand response = client.receive();

        assertThat(response.code()).isZero();
        assertThat(response.extFields().get("offset")).isEqualTo("-2");
        assertThat(response.extFields().get("errorKind")).isEqualTo("UNAVAILABLE");
        assertThat(response.remark()).isEqualTo("no quorum");
    }

    /** Its cloneGroupOffset would commit the offsets of both brokers to the default broker's queues. */
    @ParameterizedTest
    @CsvSource({"401, 1", "403, 0"})
    void toolsBefore495GetNoStatisticsOfSeveralBrokers(int version, int code) throws Exception {
        ServedStore node = node("anonymous.*@*=GET");
        RawClient client = node.connect();
        client.send(frame(208, "JAVA", version, "\"consumerGroup\":\"group\""));
        assertThat(client.receive().code()).isZero();

        node.store.commitAndWait(List.of(new Position(PositionKey.of("broker-b", "topic", "group", 0), 7)));
        client.send(frame(208, "JAVA", version, "\"consumerGroup\":\"group\""));

        assertThat(client.receive().code()).isEqualTo(code);
    }

    private ServedStore unavailable() throws Exception {
        ServedStore node = node("anonymous.*@*=COMMIT");
        node.store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "no quorum"));
        return node;
    }

    /** Starts a node with these accounts and one stored offset. */
    private ServedStore node(String accounts) throws Exception {
        Path file = Files.writeString(Files.createTempFile(directory, "accounts", ".conf"), accounts);
        ServedStore node = new ServedStore(ServedStore.defaults(), AccessControl.by(file, new Troubles()));
        nodes.add(node);
        node.store.commitAndWait(List.of(new Position(PositionKey.of("", "topic", "group", 0), STORED)));
        return node;
    }

    private static String address(ServedStore node) {
        return "127.0.0.1:" + node.listener.address().getPort();
    }

    private static byte[] frame(int code, String language, int version, String fields) {
        byte[] header = "{\"code\":%d,\"language\":\"%s\",\"version\":%d,\"opaque\":1,\"extFields\":{%s}}"
                .formatted(code, language, version, fields)
                .getBytes(UTF_8);
        return ByteBuffer.allocate(8 + header.length)
                .putInt(4 + header.length)
                .putInt(header.length)
                .put(header)
                .array();
    }
}
