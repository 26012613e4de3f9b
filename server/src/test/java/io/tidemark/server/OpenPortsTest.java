package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.access.Permission;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Caller;
import io.tidemark.server.access.Need;
import io.tidemark.server.settings.ServerSettings;
import io.tidemark.server.settings.SettingsException;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenPortsTest {

    private static final String ALLOWED = "allowAnyoneToChangeOffsets=true\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, 127.0.0.1, the client port at listenAddress=0.0.0.0",
        "::, 127.0.0.1, the client port at listenAddress=::",
        "::1, 192.0.2.1, the Raft port at 192.0.2.1",
        "127.0.0.1, not-yet.invalid, the Raft port at not-yet.invalid"
    })
    void exposedPortIsRejectedUnlessItIsAllowed(String clients, String raft, String named) throws Exception {
        assertThatThrownBy(() -> warnings(clients, raft, ""))
                .isInstanceOf(SettingsException.class)
                .hasMessageStartingWith("anyone who reaches " + named + " could change offsets");
        assertThat(warnings(clients, raft, ALLOWED)).singleElement().asString().startsWith(ALLOWED.strip());
    }

    @Test
    void bothOpenPortsAreReportedAtOnce() {
        assertThatThrownBy(() -> warnings("192.0.2.1", "192.0.2.1", ""))
                .hasMessageContainingAll("the client port", "the Raft port");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, localhost", "::1, 127.0.0.1"})
    void loopbackNeedsNoTls(String clients, String raft) throws Exception {
        assertThat(warnings(clients, raft, "")).isEmpty();
    }

    @Test
    void withoutAccountsTheClientPortMustRequireACertificate() throws Exception {
        assertThat(warnings("0.0.0.0", "192.0.2.1", tls("enforcing", "require")))
                .isEmpty();
        for (String open : List.of(tls("permissive", "require"), tls("enforcing", "optional"))) {
            assertThatThrownBy(() -> warnings("0.0.0.0", "192.0.2.1", open))
                    .hasMessageStartingWith("anyone who reaches the client port");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"anonymous.orders@billing=COMMIT", "anonymous.*@*=ADMIN", "anonymous.brokers=broker-a"})
    void anonymousMayOnlyReadOnAnExposedPort(String entry) throws Exception {
        String accounts = accounts(entry) + tls("enforcing", "optional");

        assertThatThrownBy(() -> warnings("0.0.0.0", "192.0.2.1", accounts))
                .hasMessageContaining("could change offsets through the account anonymous");
        assertThat(warnings("127.0.0.1", "192.0.2.1", accounts)).isEmpty();
        assertThat(warnings("0.0.0.0", "192.0.2.1", accounts + ALLOWED)).hasSize(1);
    }

    @Test
    void reloadedAccountsCannotOpenThePort() throws Exception {
        Troubles troubles = new Troubles();
        AccessControl access =
                ports("0.0.0.0", "127.0.0.1", accounts("anonymous.*@*=GET")).access(troubles);
        Supplier<List<Need>> commit = () -> List.of(new Need(Permission.COMMIT, "orders", "billing"));

        accounts("anonymous.*@*=ADMIN");
        access.refresh();

        assertThat(access.allows(Caller.at(null), commit)).isFalse();
        assertThat(troubles.isReported("accounts")).isTrue();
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
                .startsWith("any client that reaches httpAddress=0.0.0.0 can read offsets");
        assertThat(warnings("127.0.0.1", "127.0.0.1", encrypted + certified)).isEmpty();
    }

    @Test
    void accountsReplaceClientCertificatesButNotTls() throws Exception {
        String accounts = accounts("ops.secretKey=secret-of-ops-account\nops.*@*=ADMIN");

        assertThat(warnings("0.0.0.0", "127.0.0.1", accounts))
                .containsExactly(
                        "anyone on the network path between this node and clients at listenAddress=0.0.0.0 can read,"
                                + " alter and replay their requests, because accounts do not prevent that without"
                                + " tls.server.mode=enforcing");
        assertThat(warnings("0.0.0.0", "192.0.2.1", accounts + tls("enforcing", "optional")))
                .isEmpty();
        assertThat(warnings("127.0.0.1", "127.0.0.1", accounts)).isEmpty();
        assertThat(warnings("127.0.0.1", "127.0.0.1", accounts + "httpAddress=0.0.0.0"))
                .singleElement()
                .asString()
                .contains("secret keys reach httpAddress=0.0.0.0 in clear text");
    }

    private String accounts(String entries) throws IOException {
        return "accountsPath=" + Files.writeString(directory.resolve("accounts.conf"), entries) + "\n";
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

    /** Runs the checks of a start, and returns its warnings. */
    private List<String> warnings(String clients, String raft, String more) throws Exception {
        OpenPorts ports = ports(clients, raft, more);
        ports.requireClosed();
        return ports.warnings(ports.access(new Troubles()).servesUnauthenticated());
    }

    private OpenPorts ports(String clients, String raft, String more) throws Exception {
        Path conf = Files.writeString(directory.resolve("tidemark.conf"), """
                nodeId=n1
                members=n1=%s:10912,n2=192.0.2.2:10912
                storePathRootDir=data
                advertisedAddress=store1.example:10911
                listenAddress=%s
                """.formatted(raft, clients) + more);
        return new OpenPorts(ServerSettings.load(conf, Map.of(), false));
    }
}
