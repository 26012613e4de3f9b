package io.tidemark.broker.wire;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsConnectionTest {
    @TempDir
    static Path directory;

    private static CertificateAuthority authority;
    private static IdentityFiles nodeIdentity;
    private static IdentityFiles brokerIdentity;
    private static String trust;

    @BeforeAll
    static void issueCertificates() throws IOException {
        authority = CertificateAuthority.create(directory.resolve("ca"));
        nodeIdentity = authority.issue("node", "IP:" + MockNode.HOST).own();
        brokerIdentity = authority.issue("broker").own();
        trust = "tidemarkTlsTrust=" + authority.certificate();
    }

    @Test
    void verifiesTheHostNameUnlessThatIsTurnedOff() throws IOException {
        try (MockNode node = node(
                        authority.issue("elsewhere", "DNS:elsewhere.invalid").own(), false);
                Tidemark verifying = MockNode.connect(node.address(), trust);
                Tidemark lenient = MockNode.connect(node.address(), trust, "tidemarkTlsHostNameVerification=false")) {
            assertThatIOException()
                    .isThrownBy(verifying::describeClaim)
                    .withMessageStartingWith(node.address())
                    .withMessageContaining("No subject alternative names matching")
                    .extracting(Diagnosis::of)
                    .isEqualTo(Diagnosis.WRONG_HOST);
            assertThat(lenient.describeClaim().token).isZero();
        }
    }

    @Test
    void trustsOnlyTheTrustFileAndReadsItAgainAtEachConnect() throws IOException {
        Path other = CertificateAuthority.create(directory.resolve("other")).certificate();
        try (MockNode node = node(nodeIdentity, false);
                Tidemark tidemark = MockNode.connect(node.address(), "tidemarkTlsTrust=" + other)) {
            assertThatIOException().isThrownBy(tidemark::describeClaim).withMessageContaining("PKIX");

            Files.writeString(other, Files.readString(other) + Files.readString(authority.certificate()));

            assertThat(tidemark.describeClaim().token).isZero();
        }
    }

    @Test
    void aMissingClientCertificateIsDiagnosed() throws IOException {
        try (MockNode node = node(nodeIdentity, true);
                Tidemark tidemark = MockNode.connect(node.address(), trust)) {
            // The node may also close the connection before the request is written.
            await().untilAsserted(() -> assertThatIOException()
                    .isThrownBy(tidemark::describeClaim)
                    .extracting(Diagnosis::of)
                    .isEqualTo(Diagnosis.CLIENT_CERTIFICATE));
        }
    }

    @Test
    void presentsTheRenewedCertificateOnTheNextConnection() throws IOException {
        IdentityFiles files = authority.issue("expiring").own();
        try (MockNode node = node(nodeIdentity, true);
                Tidemark tidemark = MockNode.connect(node.address(), identity(files))) {
            tidemark.describeClaim();
            assertThat(clientName(node)).isEqualTo("CN=expiring");
            node.dropConnections();
            assertThatIOException().isThrownBy(tidemark::describeClaim);

            Files.copy(brokerIdentity.certificate(), files.certificate(), REPLACE_EXISTING);
            assertThatIOException().isThrownBy(tidemark::describeClaim).withMessageContaining("does not match");
            Files.copy(brokerIdentity.key(), files.key(), REPLACE_EXISTING);
            tidemark.describeClaim();

            assertThat(clientName(node)).isEqualTo("CN=broker");
        }
    }

    @Test
    void knowsWhenTheCertificatesOfItsOpenConnectionsExpire() throws Exception {
        try (MockNode node = node(nodeIdentity, false)) {
            PluginSettings settings = MockNode.settings(node.address(), trust);
            try (Tidemark tidemark = new ClusterConnection(settings, "broker-a")) {
                assertThat(tidemark.describeClaim().token).isZero();
            }
            var tls = Objects.requireNonNull(settings.tls);
            assertThat(settings.problem()).isEmpty();
            assertThat(tls.haveAllNodesExpired(Instant.now().plus(Duration.ofDays(31))))
                    .isTrue();

            tls.presented(
                    node.address(),
                    authority.issueExpired("old").own().read().chain().get(0));
            assertThat(settings.problem()).contains("have expired", "--renew");
        }
    }

    @Test
    void namesAnUnusableFile() throws IOException {
        Path certificate = brokerIdentity.certificate();

        assertThat(MockNode.settings("n:1", identity(new IdentityFiles(certificate, nodeIdentity.key(), "")))
                        .problem())
                .startsWith("tidemarkTlsKey=" + nodeIdentity.key())
                .contains("does not match");
        assertThat(MockNode.settings("n:1", identity(new IdentityFiles(certificate, certificate, "")))
                        .problem())
                .contains("openssl pkcs8");
        assertThat(MockNode.settings("n:1", "tidemarkTlsTrust=" + brokerIdentity.key())
                        .problem())
                .contains("BEGIN CERTIFICATE");
    }

    @Test
    void connectsOnlyOnceAMissingTrustFileExistsAndNoticesItsLoss() throws IOException {
        Path late = directory.resolve("late.crt");
        try (MockNode node = node(nodeIdentity, false)) {
            PluginSettings settings = MockNode.settings(node.address(), "tidemarkTlsTrust=" + late);
            try (Tidemark tidemark = new ClusterConnection(settings, "broker-a")) {
                assertThatIOException().isThrownBy(tidemark::describeClaim).withMessageContaining("no such file");

                Files.copy(authority.certificate(), late);
                assertThat(tidemark.describeClaim().token).isZero();
                assertThat(settings.problem()).isEmpty();

                Files.writeString(late, "");
                assertThat(settings.problem()).contains("BEGIN CERTIFICATE");
            }
        }
    }

    private static String clientName(MockNode node) throws IOException {
        SSLSocket newest = (SSLSocket) node.connections.get(node.connections.size() - 1);
        return newest.getSession().getPeerPrincipal().getName();
    }

    private static String[] identity(IdentityFiles files) {
        return new String[] {trust, "tidemarkTlsCertificate=" + files.certificate(), "tidemarkTlsKey=" + files.key()};
    }

    private static MockNode node(IdentityFiles files, boolean needsClientCertificate) throws IOException {
        SSLServerSocket listener =
                (SSLServerSocket) Objects.requireNonNull(MockNode.settings("unused:1", identity(files)).tls)
                        .readContext()
                        .getServerSocketFactory()
                        .createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        listener.setNeedClientAuth(needsClientCertificate);
        return new MockNode(listener);
    }
}
