package io.tidemark.server.handler.broker;

import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static io.tidemark.server.remoting.BrokerSession.upgraded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.verdict.MemberReports;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a verdict says about the secrets and the rejected requests of a broker's replicas. */
class ReplicaAccessTest {
    private static final String PREVIOUS = "the-previous-secret";
    private static final String SLAVE = "127.0.0.1:40000";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private final MemberReports reports = new MemberReports();
    private ServedStore served;
    private BrokerSession master;

    @BeforeEach
    void start() throws Exception {
        Path accounts =
                Files.writeString(directory.resolve("accounts.conf"), """
                brokers.previousSecretKey=%2$s
                brokers.secretKey=%1$s
                brokers.brokers=broker-b
                apps.secretKey=%1$s
                """.formatted(BrokerSession.SECRET, PREVIOUS));
        served = upgraded(ServedStore.withAccess(AccessControl.by(accounts, new Troubles())));
        master = new BrokerSession(served, "broker-b", "brokers").claimed();
    }

    @AfterEach
    void stop() throws IOException {
        served.close();
    }

    @Test
    void aReplicaIsNamedForAsLongAsItSignsWithThePreviousSecret() throws Exception {
        report(reports.slave(SLAVE, 1, false), PREVIOUS);
        assertThat(check().uncovered())
                .filteredOn(each -> each.kind().equals("previous-secret"))
                .extracting(Uncovered::members)
                .containsExactly(List.of(SLAVE));

        report(reports.slave(SLAVE, 1, false), BrokerSession.SECRET);
        assertThat(check().uncovered()).extracting(Uncovered::kind).doesNotContain("previous-secret");
    }

    /** A jar first asks for the node's status. */
    @ParameterizedTest
    @CsvSource({
        "brokers, a-wrong-secret,   11003, broker-b, wrong secret key, secret key",
        "brokers, a-wrong-secret,   11003, '',       wrong secret key, secret key",
        "'',      '',               11003, broker-b, no account,       tidemarkAccount",
        "apps,    q7/Gc2Rk0aXwN1pV, 11019, broker-b, may not act,      brokers entry"
    })
    void aSilentSlaveHasTheCauseOfItsRejections(
            String account, String secret, int code, String broker, String cause, String remedy) {
        awaitCause(() -> send(code, broker, new byte[0], account, secret), cause, remedy);
    }

    /** Jars up to 0.3.0 begin with their own requests. Later ones first ask for the status, and 0.8.0 names its broker there. */
    @ParameterizedTest
    @CsvSource({",, false", "'',, false", "broker-b, 0.7.0, false", "broker-b,, true", ", 0.9.0, true"})
    void onlyAJarOfASupportedReleaseIsServed(@Nullable String nameInStatus, @Nullable String version, boolean isServed)
            throws Exception {
        RawClient jar = served.connect();
        if (nameInStatus != null) {
            succeeded(call(
                    jar,
                    RequestCode.NODE_STATUS,
                    nameInStatus.isEmpty() ? ExtFields.EMPTY : ExtFields.of(FieldName.BROKER_NAME, nameInStatus)));
        }
        ExtFields fields = ExtFields.of(FieldName.BROKER_NAME, "broker-b");

        RemotingCommand response = call(
                jar, RequestCode.DESCRIBE_CLAIM, version == null ? fields : fields.with(FieldName.VERSION, version));

        if (isServed) {
            succeeded(response);
        } else {
            assertThat(BrokerSession.errorOf(response)).isEqualTo(ErrorKind.REFUSED);
            assertThat(response.remark()).contains("jar before 0.8.0", "brokers/install");
        }
    }

    @Test
    void aSilentSlaveIsExplainedByItsOldJar() throws Exception {
        RawClient jar = served.connect();
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(250)).untilAsserted(() -> {
            call(jar, RequestCode.REPORT_MEMBER, ExtFields.of(FieldName.BROKER_NAME, "broker-b"));
            assertThat(check().verdict().cause()).contains("from 127.0.0.1", "jar before 0.8.0");
        });
    }

    private static RemotingCommand call(RawClient jar, int code, ExtFields fields) throws Exception {
        return jar.call(
                new RequestSigner(BrokerSession.SECRET).sign(RemotingCommand.request(code, 1, fields), "brokers"));
    }

    @Test
    void aSilentSlaveHasTheCauseOfItsFailedHandshakes() {
        awaitCause(
                () -> {
                    try (Socket socket = new Socket(
                            InetAddress.getLoopbackAddress(),
                            served.listener.address().getPort())) {
                        socket.getOutputStream().write("\026".getBytes(StandardCharsets.US_ASCII));
                        assertThat(socket.getInputStream().read()).isNegative();
                    }
                },
                "use TLS",
                "tidemarkTls");
    }

    private void awaitCause(ThrowingRunnable attempt, String cause, String remedy) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(250)).untilAsserted(() -> {
            attempt.run();
            BrokerCheck check = check();
            assertThat(check.verdict().kind()).isEqualTo("silent-slave");
            assertThat(check.verdict().cause())
                    .contains("from 127.0.0.1", cause)
                    .doesNotContain("jar");
            assertThat(check.verdict().remedy()).contains(remedy).doesNotContain("jar");
        });
    }

    /** Lets the master report its slave's connection, and returns the verdict. */
    private BrokerCheck check() throws Exception {
        long token = served.store.claims().get(0).token();
        succeeded(master.call(
                RequestCode.REPORT_MEMBER,
                ExtFields.of(FieldName.BROKER_NAME, "broker-b"),
                reports.master(token, new MemberReport.Peer(SLAVE, true, 60_000))
                        .encode()));
        return served.listener.brokerMembers().checks().get(0);
    }

    private void report(MemberReport report, String secret) throws Exception {
        succeeded(send(RequestCode.REPORT_MEMBER, "broker-b", report.encode(), "brokers", secret));
    }

    private RemotingCommand send(int code, String broker, byte[] body, String account, String secret) throws Exception {
        RemotingCommand request = served.request(
                code, broker.isEmpty() ? ExtFields.EMPTY : ExtFields.of(FieldName.BROKER_NAME, broker), body);
        return master.client.call(account.isEmpty() ? request : new RequestSigner(secret).sign(request, account));
    }
}
