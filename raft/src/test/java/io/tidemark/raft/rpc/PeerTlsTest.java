package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which peers a Raft port with TLS accepts, and which peers a node trusts. */
class PeerTlsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    static Path directory;

    static CertificateAuthority authority;
    static CertificateAuthority untrusted;

    private final ExecutorService executor = Threads.pool("test", 1);
    private final AtomicInteger served = new AtomicInteger();

    @BeforeAll
    static void createAuthorities() throws IOException {
        authority = CertificateAuthority.create(directory.resolve("authority"));
        untrusted = CertificateAuthority.create(directory.resolve("untrusted"));
    }

    @AfterEach
    void stop() {
        executor.shutdown();
    }

    @Test
    void nodesWithTheSameCaCommunicate() throws Exception {
        TlsFiles files = issue(authority, "127.0.0.1");

        // Connecting may take too long the first time, when the JVM has yet to load all of TLS.
        await().ignoreExceptions().until(() -> ask(files, files), "n1"::equals);
    }

    @Test
    void renewedCertificateAppliesToTheNextConnection() throws Exception {
        TlsFiles renewed = authority.issue("renewed", "IP:127.0.0.1");
        IdentityFiles forged = issue(untrusted, "127.0.0.1").own();
        Files.copy(forged.certificate(), renewed.own().certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(forged.key(), renewed.own().key(), StandardCopyOption.REPLACE_EXISTING);
        try (RaftRpc server = serve(issue(authority, "127.0.0.1"));
                RaftRpc client = start(renewed)) {
            assertThatThrownBy(() -> ask(server, client)).isInstanceOf(ExecutionException.class);

            authority.issue("renewed", "IP:127.0.0.1");

            await().ignoreExceptions().until(() -> ask(server, client), "n1"::equals);
        }
    }

    @Test
    void expiringCertificateRaisesAWarningUntilRenewed() throws Exception {
        Troubles troubles = new Troubles();
        PeerTls tls = PeerTls.load(authority.issueExpired("old", "IP:127.0.0.1"), troubles);
        tls.refresh();
        assertThat(troubles.lines()).singleElement().asString().contains("TLS for the Raft port", "CN=old expired on");

        TlsFiles files = authority.issue("old", "IP:127.0.0.1");
        tls.refresh();
        assertThat(troubles.lines()).isEmpty();

        Files.delete(files.own().key());
        tls.refresh();
        assertThat(troubles.lines()).singleElement().asString().contains("old.key: no such file");
    }

    @Test
    void nodeWithAnUntrustedCertificateIsNotServed() throws Exception {
        TlsFiles forged = new TlsFiles(issue(untrusted, "127.0.0.1").own(), Optional.of(authority.certificate()));

        assertThatThrownBy(() -> ask(issue(authority, "127.0.0.1"), forged)).isInstanceOf(ExecutionException.class);
        assertThat(served).hasValue(0);
    }

    @Test
    void aNodeWithoutTlsIsNotServed() throws Exception {
        assertThatThrownBy(() -> ask(issue(authority, "127.0.0.1"), null)).isInstanceOf(ExecutionException.class);
        assertThat(served).hasValue(0);
    }

    @Test
    void serverWithAnotherHostsCertificateGetsNoRequest() throws Exception {
        assertThatThrownBy(() -> ask(issue(authority, "127.0.0.2"), issue(authority, "127.0.0.1")))
                .isInstanceOf(ExecutionException.class);
        assertThat(served).hasValue(0);
    }

    @Test
    void trustedNonMemberMayOnlyQueryNames() throws Exception {
        Set<Endpoint> members = ConcurrentHashMap.newKeySet();
        try (RaftRpc server = serve(issue(authority, "127.0.0.1"));
                RaftRpc client = start(issue(authority, "127.0.0.2"))) {
            server.admit(() -> members);
            server.serve(PeerStateRequest.class, PeerStateReply.class, executor, (request, reply) -> {
                served.incrementAndGet();
                reply.accept(new PeerStateReply("group", "n1", "", "", 0, false, "", 0, "", 1, 1));
            });
            await().ignoreExceptions().until(() -> ask(server, client), "n1"::equals);
            served.set(0);

            members.add(new Endpoint("127.0.0.3", 1));
            assertThatThrownBy(() -> askState(server, client)).isInstanceOf(ExecutionException.class);
            assertThat(served).hasValue(0);

            members.add(new Endpoint("127.0.0.2", 1));
            await().ignoreExceptions().until(() -> askState(server, client) != null);
        }
    }

    private static PeerStateReply askState(RaftRpc server, RaftRpc client) throws Exception {
        return client.call(server.address(), new PeerStateRequest("group"), PeerStateReply.class, TIMEOUT)
                .get(TIMEOUT.toSeconds() * 2, TimeUnit.SECONDS);
    }

    /** Asks a node for its name, each side with its files. */
    private String ask(TlsFiles responding, @Nullable TlsFiles asking) throws Exception {
        try (RaftRpc server = serve(responding);
                RaftRpc client = start(asking)) {
            return ask(server, client);
        }
    }

    private static String ask(RaftRpc server, RaftRpc client) throws Exception {
        return client.call(server.address(), new HelloRequest("n2", "", ""), HelloReply.class, TIMEOUT)
                .get(TIMEOUT.toSeconds() * 2, TimeUnit.SECONDS)
                .nodeId();
    }

    private RaftRpc serve(TlsFiles files) throws Exception {
        RaftRpc server = start(files);
        server.serve(HelloRequest.class, HelloReply.class, executor, (request, reply) -> {
            served.incrementAndGet();
            reply.accept(HelloReply.unformed(HelloReply.FREE, "n1", "", ""));
        });
        return server;
    }

    private static RaftRpc start(@Nullable TlsFiles files) throws Exception {
        RaftRpc rpc = new RaftRpc(Ports.free(1).get(0), files == null ? null : PeerTls.load(files, new Troubles()));
        rpc.start();
        return rpc;
    }

    private static TlsFiles issue(CertificateAuthority by, String address) throws IOException {
        return by.issue("node-" + address, "IP:" + address);
    }
}
