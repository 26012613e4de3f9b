package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.netty.handler.ssl.ClientAuth;
import io.tidemark.cli.TidemarkMain;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.TlsOptions;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.settings.TlsSettings;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tidemark's own clients against a listener that enforces TLS. */
class TlsClientTest {

    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Position POSITION = new Position(PositionKey.of("", "topic", "group", 0), 42);

    @TempDir
    static Path directory;

    static CertificateAuthority authority;
    static CertificateAuthority untrusted;
    static TlsFiles node;
    static IdentityFiles client;

    @BeforeAll
    static void issueCertificates() throws IOException {
        authority = CertificateAuthority.create(directory.resolve("authority"));
        untrusted = CertificateAuthority.create(directory.resolve("untrusted"));
        node = authority.issue("node", "IP:127.0.0.1");
        client = authority.issue("billing").own();
    }

    @Test
    void clientThatTrustsTheCaCommitsAndReads() throws Exception {
        try (ServedStore served = serve(node, ClientAuth.NONE);
                TidemarkClient trusting = TidemarkClient.builder()
                        .servers(address(served))
                        .deadline(LONG)
                        .tls(TlsOptions.trusting(authority.certificate()))
                        .build()) {
            trusting.commit(POSITION);

            assertThat(trusting.fetch(POSITION.key()).offset()).contains(42L);
        }
    }

    @Test
    void nodeWithAnUntrustedCaIsRejected() throws Exception {
        try (ServedStore served = serve(untrusted.issue("node", "IP:127.0.0.1"), ClientAuth.NONE)) {
            assertThatThrownBy(() -> commit(served, TlsOptions.trusting(authority.certificate())))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("TLS handshake failed with " + address(served))
                    .hasMessageContaining("not from a trusted CA");
            assertThatThrownBy(() -> commit(served, TlsOptions.trustingSystem()))
                    .isInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void certificateForAnotherHostIsAcceptedOnlyWithoutHostVerification() throws Exception {
        TlsOptions trusting = TlsOptions.trusting(authority.certificate());
        try (ServedStore served = serve(authority.issue("elsewhere", "DNS:elsewhere.example"), ClientAuth.NONE)) {
            assertThatThrownBy(() -> commit(served, trusting))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("127.0.0.1");

            commit(served, trusting.withoutHostNameVerification());
        }
    }

    /** Repeated, because the commit races with the rejection. */
    @RepeatedTest(10)
    void mutualTlsRejectsMissingAndUntrustedCertificates() throws Exception {
        TlsOptions trusting = TlsOptions.trusting(authority.certificate());
        IdentityFiles forged = untrusted.issue("billing").own();
        try (ServedStore served = serve(node, ClientAuth.REQUIRE)) {
            // The outcome must not be unknown, although the commit may be in flight when the certificate is rejected.
            assertThatThrownBy(() -> commit(served, trusting))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("(TLS handshake failed: ");
            assertThatThrownBy(() -> commit(served, trusting.withCertificate(forged.certificate(), forged.key())))
                    .isInstanceOf(UnavailableException.class);
            assertThat(served.store.asked()).isZero();

            commit(served, trusting.withCertificate(client.certificate(), client.key()));
        }
    }

    @Test
    void nodeWithoutTlsIsReportedAsSuch() throws Exception {
        try (ServedStore served = ServedStore.withDefaults()) {
            assertThatThrownBy(() -> commit(served, TlsOptions.trusting(authority.certificate())))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("it may not have TLS enabled");
        }
    }

    @Test
    void cliTakesTlsFromOptionsAndEnvironmentAndPresentsItsCertificate() throws Exception {
        try (CapturedLog audit = new CapturedLog(AuditLog.LOGGER, Level.INFO);
                ServedStore served = serve(node, ClientAuth.REQUIRE)) {
            List<String> words = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                    "-cp",
                    System.getProperty("java.class.path"),
                    TidemarkMain.class.getName()));
            words.addAll(List.of("offsets", "set", "--topic", "topic", "--group", "group", "--queue", "0"));
            words.addAll(List.of("--offset", "7", "--execute"));
            words.addAll(List.of("--server", address(served).toString()));
            words.addAll(List.of("--tls-cert", client.certificate().toString()));
            words.addAll(List.of("--tls-key", client.key().toString()));
            ProcessBuilder command = new ProcessBuilder(words).redirectErrorStream(true);
            Map<String, String> environment = command.environment();
            environment.put("TIDEMARK_TLS_CA", authority.certificate().toString());

            assertThat(EndedProgram.of(command, "").requireSuccess()).contains("Committed at revision 1.");
            await().untilAsserted(() -> assertThat(audit.lines())
                    .singleElement(STRING)
                    .contains("\"account\":\"anonymous\"", "\"certificate\":\"CN=billing\""));
        }
    }

    private static void commit(ServedStore served, TlsOptions tls) throws TidemarkException {
        try (TidemarkConnection connection = TidemarkConnection.open(address(served), LONG, tls)) {
            connection.commit(POSITION);
        }
    }

    private static ServedStore serve(TlsFiles files, ClientAuth clientAuth) throws ListenException {
        return new ServedStore(ServedStore.withTls(ServedStore.defaults(), new TlsSettings(true, files, clientAuth)));
    }

    private static ServerAddress address(ServedStore served) {
        return new ServerAddress("127.0.0.1", served.listener.address().getPort());
    }
}
