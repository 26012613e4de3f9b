package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.Rejections;
import io.tidemark.server.settings.ListenSettings;
import io.tidemark.server.settings.TlsSettings;
import io.tidemark.testkit.wire.CertificateAuthority;
import io.tidemark.testkit.wire.RawClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What TLS adds to a listener: certificates that change, handshakes that take their time, and the bounds as before. */
class ServerTlsTest {

    @TempDir
    Path directory;

    CertificateAuthority authority;
    TlsFiles files;
    SSLSocketFactory trustingAll;

    @BeforeEach
    void issueCertificate() throws Exception {
        authority = CertificateAuthority.create(directory.resolve("authority"));
        files = authority.issue("node", "IP:127.0.0.1");
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        trustingAll = context.getSocketFactory();
    }

    @Test
    void aNewCertificateIsShownWithoutARestartAndABadOneIsNot() throws Exception {
        try (CapturedLog log = new CapturedLog(ServerTls.class);
                ServedStore served = serve(ServedStore.defaults())) {
            X509Certificate first = shownCertificate(served);

            Files.writeString(files.own().certificate(), "-----BEGIN CERT");
            await().untilAsserted(() -> assertThat(log.lines())
                    .last()
                    .asString()
                    .contains(
                            files.own().certificate().toString(),
                            "no -----BEGIN CERTIFICATE-----",
                            "previously loaded"));
            assertThat(shownCertificate(served)).isEqualTo(first);

            authority.issue("node", "IP:127.0.0.1");
            await().untilAsserted(() -> assertThat(shownCertificate(served)).isNotEqualTo(first));
        }
    }

    @Test
    void expiredCertificateRaisesAWarningFromStartUntilRenewed() throws Exception {
        files = authority.issueExpired("node", "IP:127.0.0.1");
        try (CapturedLog log = new CapturedLog(ServerTls.class);
                ServedStore served = serve(ServedStore.defaults())) {
            assertThat(log.lines()).singleElement().asString().contains("CN=node expired on");
            await().untilAsserted(() -> assertThat(served.troubles.lines())
                    .singleElement()
                    .asString()
                    .contains("TLS for clients", "CN=node expired on"));

            authority.issue("node", "IP:127.0.0.1");
            await().until(() -> served.troubles.lines().isEmpty());
        }
    }

    @Test
    void warnsOfACertificateNotForTheAdvertisedHost() throws Exception {
        files = authority.issue("elsewhere", "DNS:elsewhere.example");
        try (CapturedLog log = new CapturedLog(ServerTls.class)) {
            load();
            assertThat(log.lines()).last().asString().contains("CN=elsewhere is not valid for 127.0.0.1");
        }
    }

    @Test
    void clientThatStartsNoHandshakeIsDisconnected() throws Exception {
        RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(ServerTlsTest.class));
        EmbeddedChannel silent = new EmbeddedChannel(new TlsGate(load(), log, new Rejections()));

        silent.advanceTimeBy(9, TimeUnit.SECONDS);
        silent.runScheduledPendingTasks();
        assertThat(silent.isOpen()).isTrue();

        silent.advanceTimeBy(2, TimeUnit.SECONDS);
        silent.runScheduledPendingTasks();
        assertThat(silent.isOpen()).isFalse();
    }

    private ServerTls load() throws ListenException {
        return ServerTls.load(
                "clients",
                new TlsSettings(true, files, ClientAuth.NONE),
                Optional.of("127.0.0.1"),
                Duration.ofSeconds(10),
                new Troubles());
    }

    @Test
    void handshakeSlowerThanTheIdleTimeoutIsClosed() throws Exception {
        try (CapturedLog log = new CapturedLog(RemotingListener.class);
                ServedStore served = serve(ServedStore.settings(10, Duration.ofSeconds(1)))) {
            RawClient trickler = served.connect();
            // The beginning of a handshake of 16 KB.
            trickler.send(new byte[] {0x16, 3, 1, 0x3f, 0});

            // A byte each time the condition is looked at keeps the connection from being idle.
            await().pollInterval(Duration.ofMillis(50)).until(() -> {
                try {
                    trickler.send(new byte[1]);
                    return false;
                } catch (IOException e) {
                    return true;
                }
            });
            assertThat(served.written(log)).first().asString().contains("TLS handshake failed");
        }
    }

    @Test
    void bogusHandshakeIsClosedWithoutFloodingTheLog() throws Exception {
        byte[] garbled = new byte[50_000];
        garbled[0] = 0x16;
        try (CapturedLog log = new CapturedLog(RemotingListener.class);
                ServedStore served = serve(ServedStore.defaults())) {
            RawClient client = served.connect();
            client.send(garbled);

            assertThat(client.awaitClosed()).isLessThan(100); // an alert of TLS at the most
            assertThat(served.written(log))
                    .singleElement()
                    .asString()
                    .contains("TLS handshake failed")
                    .hasSizeLessThan(200);
        }
    }

    /** With TLS 1.3 a client sends before its certificate is verified, and a reset would keep the reason from it. */
    @Test
    void rejectedClientReceivesTheReasonWhileStillSending() throws Exception {
        TlsSettings settings = new TlsSettings(true, files, ClientAuth.REQUIRE);
        try (ServedStore served = new ServedStore(ServedStore.withTls(ServedStore.defaults(), settings));
                Socket wire = new Socket(
                        served.listener.address().getAddress(),
                        served.listener.address().getPort());
                SSLSocket client = (SSLSocket) trustingAll.createSocket(wire, "127.0.0.1", wire.getPort(), true)) {
            client.startHandshake();
            InputStream rejection = wire.getInputStream();
            await("the refusal has come").until(() -> rejection.available() > 0);
            for (int i = 0; i < 20; i++) {
                client.getOutputStream().write(new byte[10_000]);
            }

            assertThatThrownBy(() -> client.getInputStream().read())
                    .isInstanceOf(SSLHandshakeException.class)
                    .hasMessageContaining("certificate");
        }
    }

    @Test
    void thousandsOfPipelinedRequestsGetOneResponseEach() throws Exception {
        int requests = 5_000;
        try (ServedStore served = serve(ServedStore.defaults());
                RawClient client = RawClient.over(connect(served))) {
            Set<Integer> open = new HashSet<>();
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            for (int i = 0; i < requests; i++) {
                RemotingCommand request = served.commit(i % 100, i);
                open.add(request.opaque());
                frames.writeBytes(RemotingFrameCodec.encode(request));
            }
            client.send(frames.toByteArray());
            for (int i = 0; i < requests; i++) {
                assertThat(open.remove(client.receive().opaque())).isTrue();
            }
        }
    }

    @Test
    void aFrameThatIsTooLargeClosesItsConnection() throws Exception {
        try (CapturedLog log = new CapturedLog(RemotingListener.class);
                ServedStore served = serve(ServedStore.defaults());
                RawClient client = RawClient.over(connect(served))) {
            client.send(new byte[] {0x10, 0, 0, 0});

            assertThat(client.awaitClosed()).isZero();
            assertThat(served.written(log)).singleElement().asString().contains("length=268435456");
        }
    }

    private ServedStore serve(ListenSettings settings) throws ListenException {
        return new ServedStore(ServedStore.withTls(settings, new TlsSettings(true, files, ClientAuth.NONE)));
    }

    private SSLSocket connect(ServedStore served) throws IOException {
        InetSocketAddress address = served.listener.address();
        return (SSLSocket) trustingAll.createSocket(address.getAddress(), address.getPort());
    }

    private X509Certificate shownCertificate(ServedStore served) throws IOException {
        try (SSLSocket socket = connect(served)) {
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }
}
