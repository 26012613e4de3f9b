package io.tidemark.broker.selftest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.ScriptLauncher;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The jar's main class against a real node, without RocketMQ on its class path, and on Java 8 if {@code JAVA8_HOME} is set. */
@Tag("slow")
class SelfTestTest {
    private static final String HOST = "127.0.0.1";
    private static final String SECRET = "secret-key-of-the-brokers";

    @TempDir
    static Path directory;

    private static LocalCluster cluster;
    private static ClusterNode node;
    private static CertificateAuthority authority;

    @BeforeAll
    static void startNode() throws IOException {
        authority = CertificateAuthority.create(directory.resolve("ca"));
        Files.copy(
                CertificateAuthority.create(directory.resolve("other")).certificate(), directory.resolve("other.crt"));
        IdentityFiles own = authority.issue("node", "IP:" + HOST).own();
        Path accounts = Files.writeString(
                directory.resolve("accounts.conf"), "brokers.secretKey=" + SECRET + "\nbrokers.brokers=broker-*\n");
        cluster = new LocalCluster(
                directory.resolve("cluster"),
                List.of(HOST),
                new ScriptLauncher(Path.of(".."), "256m", List.of("-XX:TieredStopAtLevel=1")));
        cluster.set("accountsPath", accounts.toString());
        cluster.set("tls.server.mode", "enforcing");
        cluster.set("tls.server.certPath", own.certificate().toString());
        cluster.set("tls.server.keyPath", own.key().toString());
        node = cluster.nodes().get(0);
        node.startForming();
        node.awaitOutput("this node is the leader");
    }

    @AfterAll
    static void stopNode() {
        cluster.close();
    }

    @Test
    void correctSettingsPass() {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(test().requireSuccess().lines())
                        .containsExactly(
                                "OK       settings: brokerName=broker-a, full mode",
                                "OK       " + node.address() + ": node n1 accepts this broker"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tidemarkServers=node.invalid:7911  | the name does not resolve           | add the name to DNS
        tidemarkServers=127.0.0.1:FREE     | the connection is refused           | Start the node
        tidemarkServers=127.0.0.1:HTTP     | not the client port                 | listenPort
        tidemarkServers=localhost:PORT     | is for another host name            | that the certificate has
        tidemarkTlsTrust=other.crt         | certificate is not trusted          | Set tidemarkTlsTrust
        tidemarkTls=false                  | closes the connection               | both sides use TLS
        tidemarkSecretKey=another-secret   | the secret key is wrong             | current secret key
        brokerName=eu-1                    | may not act for this broker         | brokers entry
        brokerName=a b                     | cannot store offsets for brokerName | Correct that
        tidemarkTlsTrust=missing.crt       | no such file                        | Correct that
        tidemarkMode=ful                   | expected full or observe            | Correct that
        tidemarkmode=full                  | misspelt key for tidemarkMode       | Correct that
        tidemarkAttachTimeoutMillis=2      | wait only 2 ms                      | default of 2000 ms
        tidemarkServers=                   | tidemarkServers is not set          | set tidemarkServers
        """)
    void eachMistakeHasItsOwnCauseAndRemedy(String line, String cause, String remedy) throws IOException {
        EndedProgram test = test(line.replace("FREE", "" + new FreePorts().next(HOST))
                .replace("HTTP", "" + node.httpAddress().port())
                .replace("PORT", "" + node.address().port()));

        assertThat(test.said())
                .containsSubsequence("FAILED", cause, "Remedy: ", remedy)
                .doesNotContain(SECRET);
        assertThat(test.code()).isEqualTo(1);
    }

    @Test
    void aByteOrderMarkThatHidesTheBrokersNameIsNamed() throws IOException {
        assertThat(testFile(List.of("\uFEFFbrokerName=broker-a")).said())
                .containsSubsequence("WARNING", "byte order mark before brokerName", "Remove the mark", "FAILED");
    }

    @Test
    void aSilentPortIsToldFromOneThatOnlyAcceptsAndTheOtherNodesAreStillTested() throws IOException {
        List<Socket> backlog = new ArrayList<>();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket accepting = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            fill(silent, backlog);

            EndedProgram test = test("tidemarkServers=%1$s:%2$d,%1$s:%3$d,%4$s"
                    .formatted(HOST, silent.getLocalPort(), accepting.getLocalPort(), node.address()));

            assertThat(test.said())
                    .containsSubsequence(
                            silent.getLocalPort() + ": the port does not respond",
                            "firewall",
                            accepting.getLocalPort() + ": the port accepts the connection, but sends no response",
                            "paused",
                            "node n1 accepts this broker");
            assertThat(test.code()).isEqualTo(1);
        } finally {
            for (Socket socket : backlog) {
                socket.close();
            }
        }
    }

    /** Linux drops connection attempts beyond a full backlog, as a firewall does. */
    private static void fill(ServerSocket port, List<Socket> backlog) throws IOException {
        try {
            while (backlog.size() < 100) {
                backlog.add(new Socket());
                backlog.get(backlog.size() - 1).connect(port.getLocalSocketAddress(), 500);
            }
        } catch (SocketTimeoutException full) {
            return;
        }
        throw new AssertionError("the backlog has no limit");
    }

    /** Runs the test with correct settings, and lines that override them. */
    private static EndedProgram test(String... lines) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "brokerName=broker-a",
                "tidemarkServers=" + node.address(),
                "tidemarkTlsTrust=" + authority.certificate(),
                "tidemarkAccount=brokers",
                "tidemarkSecretKey=" + SECRET));
        settings.addAll(List.of(lines));
        return testFile(settings);
    }

    private static EndedProgram testFile(List<String> settings) throws IOException {
        Files.write(directory.resolve("broker.conf"), settings);
        String javaHome = System.getenv().getOrDefault("JAVA8_HOME", System.getProperty("java.home"));
        return EndedProgram.in(
                directory,
                List.of(
                        javaHome + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Path.of("target/classes").toAbsolutePath().toString(),
                        "io.tidemark.broker.selftest.SelfTest",
                        "broker.conf"));
    }
}
