package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.handler.ssl.ClientAuth;
import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkClientBuilder;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TlsOptions;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.http.HttpListener;
import io.tidemark.server.settings.HttpSettings;
import io.tidemark.server.settings.TlsSettings;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client and the command line name the cause when they cannot use a server. */
class ConnectionFailureTest {

    private static final String HOST = "127.0.0.1";
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    static Path directory;

    static CertificateAuthority authority;
    static TlsFiles node;

    /** The CA file of a client with TLS, and the lack of one. */
    static Optional<Path> withTls = Optional.empty();

    static final Optional<Path> WITHOUT_TLS = Optional.empty();

    @BeforeAll
    static void issueCertificates() throws IOException {
        authority = CertificateAuthority.create(directory.resolve("authority"));
        node = authority.issue("node", "IP:" + HOST);
        withTls = Optional.of(authority.certificate());
    }

    @Test
    void closedPort() throws Exception {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            assertCause(notListening.getLocalPort(), WITHOUT_TLS, "check that a node runs there");
        }
    }

    @Test
    void missingTls() throws Exception {
        try (ServedStore served = serve(node, ClientAuth.NONE)) {
            assertCause(port(served), WITHOUT_TLS, "the node may require TLS (--tls");
        }
    }

    @Test
    void needlessTls() throws Exception {
        try (ServedStore served = ServedStore.withDefaults()) {
            assertCause(port(served), withTls, "turn TLS off in the client");
        }
    }

    @Test
    void nodeWithTlsAtItsConnectionLimit() throws Exception {
        TlsSettings tls = new TlsSettings(true, node, ClientAuth.NONE);
        try (ServedStore served =
                        new ServedStore(ServedStore.withTls(ServedStore.settings(1, Duration.ofMinutes(2)), tls));
                TidemarkConnection first = TidemarkConnection.open(
                        new ServerAddress(HOST, port(served)), LONG, TlsOptions.trusting(authority.certificate()))) {
            first.status();

            assertCause(port(served), withTls, "otherwise its log has the reason");
        }
    }

    @Test
    void wrongCa() throws Exception {
        Path other = CertificateAuthority.create(directory.resolve("other")).certificate();
        try (ServedStore served = serve(node, ClientAuth.NONE)) {
            assertCause(
                    port(served), Optional.of(other), "not from a trusted CA; pass the CA that issued it (--tls-ca");
        }
    }

    @Test
    void certificateOfAnotherHost() throws Exception {
        try (ServedStore served = serve(authority.issue("elsewhere", "IP:127.0.0.2"), ClientAuth.NONE)) {
            assertCause(port(served), withTls, "does not match this address");
        }
    }

    @Test
    void expiredCertificate() throws Exception {
        try (ServedStore served = serve(authority.issueExpired("old", "IP:" + HOST), ClientAuth.NONE)) {
            assertCause(port(served), withTls, "certificate is expired");
        }
    }

    @Test
    void missingClientCertificate() throws Exception {
        try (ServedStore served = serve(node, ClientAuth.REQUIRE)) {
            assertCause(port(served), withTls, "requires a client certificate");
        }
    }

    @Test
    void httpPortWithAndWithoutTlsOnEitherSide() throws Exception {
        for (Optional<TlsSettings> tls :
                List.of(Optional.<TlsSettings>empty(), Optional.of(new TlsSettings(true, node, ClientAuth.NONE)))) {
            try (HttpListener http =
                    HttpListener.start(new HttpSettings(HOST, 0, tls, List.of()), Map.of(), new Troubles())) {
                assertCause(
                        http.address().getPort(),
                        WITHOUT_TLS,
                        "(it is an HTTP port): connect to the node's client port");
                assertCause(http.address().getPort(), withTls, "(it is an HTTP port)");
            }
        }
    }

    @Test
    void raftPort() throws Exception {
        try (RaftRpc raft = new RaftRpc(new Endpoint(HOST, new FreePorts().next(HOST)))) {
            raft.start();
            assertCause(
                    raft.address().getPort(), WITHOUT_TLS, "(it is a Raft port): connect to the node's client port");
            assertCause(raft.address().getPort(), withTls, "(it is a Raft port)");
        }
    }

    /** Checks a single connection, the command line, and the reads and commits of the retrying client. */
    private static void assertCause(int port, Optional<Path> ca, String cause) {
        ServerAddress address = new ServerAddress(HOST, port);
        Optional<TlsOptions> tls = ca.map(TlsOptions::trusting);
        assertThatThrownBy(() -> {
                    try (TidemarkConnection connection =
                            TidemarkConnection.open(address, LONG, tls, Optional.empty())) {
                        connection.status();
                    }
                })
                .isInstanceOf(UnavailableException.class)
                .hasMessageContainingAll(address.toString(), cause)
                .hasMessageNotContaining("Exception");

        List<String> words = new ArrayList<>(
                List.of("cluster", "status", "--answer-timeout=30", "--output=wide", "--server=" + address));
        ca.ifPresent(file -> words.add("--tls-ca=" + file));
        StringWriter printed = new StringWriter();
        Terminal terminal = new Terminal(new PrintWriter(printed), new PrintWriter(printed), false, Map.of());
        assertThat(TidemarkMain.run(terminal, words.toArray(String[]::new))).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(printed.toString()).contains(cause);

        TidemarkClientBuilder builder =
                TidemarkClient.builder().servers(address).deadline(Duration.ofMillis(50));
        tls.ifPresent(builder::tls);
        try (TidemarkClient client = builder.build()) {
            Position position = new Position(client.key("orders", "billing", 0), 1);
            // The first attempt to connect may outlast the short deadline.
            await().pollDelay(Duration.ZERO).atMost(LONG).untilAsserted(() -> {
                assertThatThrownBy(() -> client.fetch(position.key()))
                        .isInstanceOf(UnavailableException.class)
                        .hasMessageContaining(cause);
                assertThatThrownBy(() -> client.commit(position))
                        .isInstanceOf(UnavailableException.class)
                        .hasMessageContaining(cause);
            });
        }
    }

    private static ServedStore serve(TlsFiles files, ClientAuth clientAuth) throws ListenException {
        return new ServedStore(ServedStore.withTls(ServedStore.defaults(), new TlsSettings(true, files, clientAuth)));
    }

    private static int port(ServedStore served) {
        return served.listener.address().getPort();
    }
}
