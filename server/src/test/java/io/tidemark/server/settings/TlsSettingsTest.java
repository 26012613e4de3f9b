package io.tidemark.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of TLS and the files that they name. */
class TlsSettingsTest {

    private static final String LEAST = """
            nodeId=n1
            members=n1=127.0.0.1:10912
            storePathRootDir=data
            """;

    @TempDir
    static Path directory;

    static TlsFiles node;
    static TlsFiles other;

    Path conf;

    @BeforeAll
    static void issueCertificates() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        node = authority.issue("node");
        other = authority.issue("other");
    }

    @BeforeEach
    void nameFile() {
        conf = directory.resolve("tidemark.conf");
    }

    @Test
    void keysMatchRocketMqs() throws Exception {
        Path authority = node.trusted().orElseThrow();

        TlsSettings tls = load("""
                tls.server.mode=enforcing
                tls.server.certPath=%s
                tls.server.keyPath=%s
                tls.server.need.client.auth=require
                tls.server.trustCertPath=%s
                """.formatted(
                                node.own().certificate(), node.own().key(), authority))
                .orElseThrow();

        assertThat(tls.enforced()).isTrue();
        assertThat(tls.clientAuth()).isEqualTo(ClientAuth.REQUIRE);
        assertThat(tls.files()).isEqualTo(node);
    }

    @Test
    void filesOfAPortWithoutTlsAreIgnored() throws Exception {
        assertThat(load("tls.server.certPath=/nowhere\n")).isEmpty();
    }

    @Test
    void allMissingSettingsAreReportedTogether() {
        assertThat(problems("""
                tls.server.mode=permissive
                tls.server.need.client.auth=optional
                """))
                .containsExactly(
                        conf + " (default): tls.server.certPath=, expected a PEM file, because tls.server.mode is not"
                                + " disabled",
                        conf + " (default): tls.server.keyPath=, expected a PEM file, because tls.server.mode is not"
                                + " disabled",
                        conf + " (default): tls.server.trustCertPath=, expected a PEM file, because"
                                + " tls.server.need.client.auth is not none");
        assertThat(problems("""
                tls.server.mode=permissive
                tls.server.certPath=%s
                tls.server.keyPath=%s
                tls.server.trustCertPath=%s
                """.formatted(
                        node.own().certificate(), node.own().key(), node.own().certificate())))
                .containsExactly(conf + " (default): tls.server.need.client.auth=none, expected optional or require,"
                        + " because tls.server.trustCertPath is set");
    }

    @Test
    void everyBadFileIsReportedWithItsLineAndCause() throws IOException {
        Path text = Files.writeString(directory.resolve("text"), "no certificate");
        assertThat(problems("""
                tls.server.mode=enforcing
                tls.server.certPath=%s
                tls.server.keyPath=/nowhere/node.key
                tls.server.need.client.auth=require
                tls.server.trustCertPath=%s
                """.formatted(text, directory)))
                .satisfiesExactly(
                        certificate -> assertThat(certificate)
                                .startsWith(conf + ":5: tls.server.certPath=" + text)
                                .endsWith("not a PEM certificate: no -----BEGIN CERTIFICATE----- block found"),
                        key -> assertThat(key)
                                .startsWith(conf + ":6: tls.server.keyPath=/nowhere/node.key")
                                .endsWith("no such file"),
                        trusted -> assertThat(trusted)
                                .startsWith(conf + ":8: tls.server.trustCertPath=" + directory)
                                .contains("cannot read the file"));
        assertThat(problems("""
                tls.server.mode=enforcing
                tls.server.certPath=%s
                tls.server.keyPath=%s
                """.formatted(node.own().certificate(), other.own().key())))
                .singleElement()
                .asString()
                .startsWith(conf + ":6: tls.server.keyPath=" + other.own().key())
                .endsWith("the private key does not match the first certificate in "
                        + node.own().certificate());
    }

    @Test
    void nodeCertificateMustMatchItsMemberHost() {
        assertThat(problems("""
                tls.raft.enable=true
                tls.raft.certPath=%s
                tls.raft.keyPath=%s
                tls.raft.trustCertPath=%s
                """.formatted(
                                node.own().certificate(),
                                node.own().key(),
                                node.trusted().orElseThrow())))
                .singleElement()
                .asString()
                .startsWith(conf + ":5: tls.raft.certPath=")
                .contains("CN=node is not valid for 127.0.0.1, this node's host in members");
    }

    @Test
    void httpRequiresClientCertificatesIfATrustFileIsSet() throws Exception {
        String enabled = """
                tls.http.enable=true
                tls.http.certPath=%s
                tls.http.keyPath=%s
                """.formatted(node.own().certificate(), node.own().key());

        assertThat(loadAll("tls.http.certPath=/nowhere\n").http().tls()).isEmpty();
        assertThat(loadAll(enabled).http().tls().orElseThrow().clientAuth()).isEqualTo(ClientAuth.NONE);
        TlsSettings certified = loadAll(
                        enabled + "tls.http.trustCertPath=" + node.trusted().orElseThrow())
                .http()
                .tls()
                .orElseThrow();
        assertThat(certified).isEqualTo(new TlsSettings(true, node, ClientAuth.REQUIRE));
        assertThat(problems(enabled + "tls.http.trustCertPath=/nowhere"))
                .singleElement()
                .asString()
                .contains("tls.http.trustCertPath=/nowhere", "no such file");
    }

    @Test
    void errorsNeverRevealAPassword() {
        assertThat(problems("""
                tls.server.keyPassword=sesame
                tls.server.keyPasword=sesame
                tls.server.keyPassword=sesame
                """))
                .hasSize(2)
                .allSatisfy(problem ->
                        assertThat(problem).contains("Pas").contains("word=***").doesNotContain("sesame"));
    }

    private Optional<TlsSettings> load(String text) throws IOException, SettingsException {
        return loadAll(text).listen().tls();
    }

    private ServerSettings loadAll(String text) throws IOException, SettingsException {
        Files.writeString(conf, LEAST + text);
        return ServerSettings.load(conf, Map.of(), false);
    }

    private List<String> problems(String text) {
        return catchThrowableOfType(SettingsException.class, () -> load(text)).problems();
    }
}
