package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.server.settings.HttpSettings;
import io.tidemark.server.settings.TlsSettings;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A listener that asks for certificates. */
class HttpTlsTest {

    @TempDir
    Path directory;

    CertificateAuthority authority;
    HttpListener listener;

    @BeforeEach
    void listen() throws Exception {
        authority = CertificateAuthority.create(directory.resolve("authority"));
        listener = HttpListener.start(
                new HttpSettings(
                        "127.0.0.1",
                        0,
                        Optional.of(new TlsSettings(true, authority.issue("node", "IP:127.0.0.1"), ClientAuth.REQUIRE)),
                        List.of()),
                Map.of("/metrics", (request, reply) -> reply.text(200, "text/plain", "tidemark_leader 1")),
                new Troubles());
    }

    @AfterEach
    void close() {
        listener.close();
    }

    private HttpTestClient client(Optional<TlsFiles> own) throws IOException {
        return new HttpTestClient(listener.address(), tls(own));
    }

    /** Returns a context that trusts the listener, and presents the certificate if there is one. */
    private SSLContext tls(Optional<TlsFiles> own) throws IOException {
        SslContextBuilder tls = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(authority.certificate().toFile());
        own.ifPresent(files -> tls.keyManager(
                files.own().certificate().toFile(), files.own().key().toFile()));
        return ((JdkSslContext) tls.build()).context();
    }

    @Test
    void onlyClientsWithACertificateAreServed() throws Exception {
        TlsFiles prometheus = authority.issue("prometheus");
        TlsFiles untrusted =
                CertificateAuthority.create(directory.resolve("untrusted")).issue("prometheus");
        try (CapturedLog log = new CapturedLog(HttpListener.class)) {
            assertThat(client(Optional.of(prometheus)).get("/metrics").body()).isEqualTo("tidemark_leader 1");
            assertThat(log.lines()).isEmpty();

            assertThatThrownBy(() -> client(Optional.empty()).get("/metrics")).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> client(Optional.of(untrusted)).get("/metrics"))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> new HttpTestClient(listener.address()).get("/metrics"))
                    .as("without TLS")
                    .isInstanceOf(IOException.class);
            await().untilAsserted(() -> {
                listener.writeLog();
                assertThat(log.lines()).first().asString().contains("remote=/127.0.0.1:", "TLS handshake failed");
            });
        }
    }

    @Test
    void aNewCertificateIsShownWithoutARestart() throws Exception {
        Certificate first = shownCertificate();

        authority.issue("node", "IP:127.0.0.1");

        await().untilAsserted(() -> assertThat(shownCertificate()).isNotEqualTo(first));
    }

    private Certificate shownCertificate() throws IOException {
        InetSocketAddress address = listener.address();
        try (SSLSocket socket = (SSLSocket)
                tls(Optional.empty()).getSocketFactory().createSocket(address.getAddress(), address.getPort())) {
            return socket.getSession().getPeerCertificates()[0];
        }
    }
}
