package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.tls.TlsFiles;
import io.tidemark.failover.wire.CertificateAuthority;
import io.tidemark.server.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenPortsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, 127.0.0.1, clients at listenAddress=0.0.0.0 with tls.server.mode=disabled.",
        "::1, 192.0.2.1, other nodes at 192.0.2.1 with tls.raft.enable=false.",
        "192.0.2.1, 192.0.2.1, 'clients at listenAddress=192.0.2.1 with tls.server.mode=disabled, and for other nodes'"
    })
    void warnsOfExposedPortsWithoutTls(String clients, String raft, String named) throws Exception {
        assertThat(warnings(clients, raft, "")).singleElement().asString().contains("it listens for " + named);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, localhost", "::1, 127.0.0.1"})
    void loopbackNeedsNoTls(String clients, String raft) throws Exception {
        assertThat(warnings(clients, raft, "")).isEmpty();
    }

    @Test
    void warnsUnlessAPortRequiresACertificate() throws Exception {
        assertThat(warnings("0.0.0.0", "192.0.2.1", tls("enforcing", "require")))
                .isEmpty();
        assertThat(warnings("0.0.0.0", "192.0.2.1", tls("permissive", "require")))
                .singleElement()
                .asString()
                .contains("clients at listenAddress=0.0.0.0 with tls.server.mode=permissive.");
        assertThat(warnings("0.0.0.0", "192.0.2.1", tls("enforcing", "optional")))
                .singleElement()
                .asString()
                .contains("clients at listenAddress=0.0.0.0 with tls.server.need.client.auth=optional.");
    }

    @Test
    void warnsOfExposedHttpUnlessItRequiresCertificates() throws Exception {
        TlsFiles node =
                CertificateAuthority.create(directory.resolve("authority")).issue("node");
        String encrypted = """
                httpAddress=0.0.0.0
                tls.http.enable=true
                tls.http.certPath=%s
                tls.http.keyPath=%s
                """.formatted(node.own().certificate(), node.own().key());
        String certified = "tls.http.trustCertPath=" + node.own().certificate();

        assertThat(warnings("127.0.0.1", "127.0.0.1", encrypted))
                .singleElement()
                .asString()
                .startsWith("any client that reaches httpAddress=0.0.0.0 can read all offsets");
        assertThat(warnings("127.0.0.1", "127.0.0.1", encrypted + certified)).isEmpty();
    }

    @Test
    void accountsReplaceClientCertificatesButNotTls() throws Exception {
        assertThat(warnings("0.0.0.0", "127.0.0.1", "", false))
                .containsExactly(
                        "anyone on the network path between this node and clients at listenAddress=0.0.0.0 can read,"
                                + " alter and replay their requests, because accounts do not prevent that without TLS:"
                                + " tls.server.mode=disabled");
        assertThat(warnings("0.0.0.0", "192.0.2.1", tls("enforcing", "optional"), false))
                .isEmpty();
        assertThat(warnings("127.0.0.1", "127.0.0.1", "", false)).isEmpty();
    }

    @Test
    void accountsWithoutHttpAuthenticationAreNamedEvenOnLoopback() throws Exception {
        String accounts = "accountsPath=" + Files.createFile(directory.resolve("accounts.conf")) + "\n";

        assertThat(warnings("127.0.0.1", "127.0.0.1", accounts, false))
                .singleElement()
                .asString()
                .contains("accounts do not apply to the HTTP API", "httpAuthentication=true");
        assertThat(warnings("127.0.0.1", "127.0.0.1", accounts + "httpAuthentication=true", false))
                .isEmpty();
        assertThat(warnings("127.0.0.1", "127.0.0.1", accounts + "httpAuthentication=true\nhttpAddress=0.0.0.0", false))
                .singleElement()
                .asString()
                .contains("secret keys reach httpAddress=0.0.0.0 in clear text");
    }

    private String tls(String mode, String clientAuth) throws IOException {
        TlsFiles node = CertificateAuthority.create(directory.resolve(mode + clientAuth))
                .issue("node", "IP:192.0.2.1");
        return """
                tls.server.mode=%1$s
                tls.server.certPath=%2$s
                tls.server.keyPath=%3$s
                tls.server.need.client.auth=%4$s
                tls.server.trustCertPath=%2$s
                tls.raft.enable=true
                tls.raft.certPath=%2$s
                tls.raft.keyPath=%3$s
                tls.raft.trustCertPath=%2$s
                """.formatted(mode, node.own().certificate(), node.own().key(), clientAuth);
    }

    private List<String> warnings(String clients, String raft, String more) throws Exception {
        return warnings(clients, raft, more, true);
    }

    private List<String> warnings(String clients, String raft, String more, boolean unauthenticatedServed)
            throws Exception {
        Path conf = Files.writeString(directory.resolve("tidemark.conf"), """
                nodeId=n1
                members=n1=%s:10912,n2=192.0.2.2:10912
                storePathRootDir=data
                advertisedAddress=store1.example:10911
                listenAddress=%s
                """.formatted(raft, clients) + more);
        return OpenPorts.warnings(ServerSettings.load(conf, Map.of(), false), unauthenticatedServed);
    }
}
