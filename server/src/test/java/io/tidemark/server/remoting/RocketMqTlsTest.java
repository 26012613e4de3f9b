package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.server.settings.TlsSettings;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.UpdateConsumerOffsetRequestHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocketMQ's own remoting client, 5.5.0, with and without TLS and a certificate. */
class RocketMqTlsTest {

    private static final int TIMEOUT_MILLIS = 5_000;

    @TempDir
    static Path directory;

    static TlsFiles node;

    /** Few for all tests: the shutdown of each takes seconds. */
    static NettyRemotingClient plain;

    /** As {@code -Dtls.enable=true} alone makes it: it trusts every server and shows no certificate. */
    static NettyRemotingClient encrypted;

    /** It trusts the node's authority alone, and shows a certificate of it. */
    static NettyRemotingClient certified;

    /** The same with a certificate that another authority issued under the same name. */
    static NettyRemotingClient forged;

    @BeforeAll
    static void startClients() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        node = authority.issue("node", "IP:127.0.0.1");
        plain = start(false);
        encrypted = start(true);
        certified = startWith(authority.issue("billing"));
        forged = startWith(CertificateAuthority.create(directory.resolve("another/authority"))
                .issue("billing"));
    }

    @AfterAll
    static void shutDownClients() {
        Stream.of(plain, encrypted, certified, forged).parallel().forEach(NettyRemotingClient::shutdown);
    }

    @Test
    void listenerWithoutTlsAcceptsOnlyPlainClients() throws Exception {
        try (ServedStore served = ServedStore.withDefaults()) {
            assertServes(served, plain);
            assertCloses(served, encrypted, "the client uses TLS, but tls.server.mode=disabled");
        }
    }

    @Test
    void permissiveListenerAcceptsPlainAndTlsClients() throws Exception {
        try (ServedStore served = serve(false, ClientAuth.NONE)) {
            assertServes(served, plain);
            assertServes(served, encrypted);
            assertServes(served, certified);
        }
    }

    @Test
    void enforcingListenerRejectsPlainClients() throws Exception {
        try (ServedStore served = serve(true, ClientAuth.NONE)) {
            assertServes(served, encrypted);
            assertCloses(served, plain, "the client does not use TLS, but tls.server.mode=enforcing");
        }
    }

    @Test
    void mutualTlsListenerRejectsClientsWithoutACertificate() throws Exception {
        try (ServedStore served = serve(true, ClientAuth.REQUIRE)) {
            assertCloses(served, encrypted, "TLS handshake failed");
            assertServes(served, certified);
        }
    }

    @Test
    void certificateOfAnotherCaIsRejected() throws Exception {
        try (ServedStore served = serve(true, ClientAuth.REQUIRE)) {
            assertCloses(served, forged, "TLS handshake failed");
            assertServes(served, certified);
        }
    }

    private static ServedStore serve(boolean enforced, ClientAuth clientAuth) throws ListenException {
        return new ServedStore(
                ServedStore.withTls(ServedStore.defaults(), new TlsSettings(enforced, node, clientAuth)));
    }

    private static void assertServes(ServedStore served, NettyRemotingClient client) throws Exception {
        RemotingCommand response = ask(served, client);
        assertThat(response.getCode()).as(response.toString()).isZero();
    }

    private static void assertCloses(ServedStore served, NettyRemotingClient client, String reason) {
        try (CapturedLog log = new CapturedLog(RemotingListener.class)) {
            assertThatThrownBy(() -> ask(served, client)).isInstanceOf(RemotingException.class);
            await().untilAsserted(() ->
                    assertThat(served.written(log)).singleElement().asString().contains("remote=/127.0.0.1:", reason));
        }
    }

    private static RemotingCommand ask(ServedStore served, NettyRemotingClient client) throws Exception {
        UpdateConsumerOffsetRequestHeader commit = new UpdateConsumerOffsetRequestHeader();
        commit.setConsumerGroup("CG_order");
        commit.setTopic("TopicTest");
        commit.setQueueId(0);
        commit.setCommitOffset(1L);
        return client.invokeSync(
                "127.0.0.1:" + served.listener.address().getPort(),
                RemotingCommand.createRequestCommand(RequestCode.UPDATE_CONSUMER_OFFSET, commit),
                TIMEOUT_MILLIS);
    }

    private static NettyRemotingClient start(boolean tls) {
        NettyClientConfig config = new NettyClientConfig();
        config.setUseTLS(tls);
        NettyRemotingClient client = new NettyRemotingClient(config);
        client.start();
        return client;
    }

    /** With a file as {@code -Dtls.config.file} names it, which RocketMQ reads when it makes a client. */
    private static NettyRemotingClient startWith(TlsFiles files) throws IOException {
        TlsSystemConfig.tlsConfigFile = Files.writeString(directory.resolve("tls.properties"), """
                tls.test.mode.enable=false
                tls.client.authServer=true
                tls.client.trustCertPath=%s
                tls.client.certPath=%s
                tls.client.keyPath=%s
                """.formatted(
                                node.trusted().orElseThrow(),
                                files.own().certificate(),
                                files.own().key()))
                .toString();
        try {
            return start(true);
        } finally {
            TlsSystemConfig.tlsTestModeEnable = true;
        }
    }
}
