package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.StoreSettings.BindAddress;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.ResourceStack;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls to a member that has a host name, which only a mock resolver knows. */
class NamedPeersTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ResourceStack resources = new ResourceStack();
    private final Endpoint member =
            new Endpoint("n1.tidemark.test", Ports.free(1).get(0).getPort());
    private final AtomicInteger lookups = new AtomicInteger();

    /** The name's IP address, or "" if it has none. Lookups hang while this is incomplete. */
    private volatile CompletableFuture<String> dns = CompletableFuture.completedFuture("127.0.0.1");

    NamedPeersTest() throws IOException {}

    @AfterEach
    void stop() {
        dns.complete("");
        resources.close();
    }

    @Test
    void connectionFollowsTheNameAlthoughTheOldAddressStillResponds() throws Exception {
        serve("old", "127.0.0.1", null);
        serve("new", "127.0.0.2", null);
        RaftRpc client = client(null);
        assertThat(ask(client).join()).isEqualTo("old");

        dns = CompletableFuture.completedFuture("127.0.0.2");
        awaitResponse(client, "new");
    }

    @Test
    void lastGoodAddressIsUsedWhileLookupsFailOrHang() throws Exception {
        RaftRpc client = client(null);
        assertThat(reason(client)).isEqualTo("connection refused");

        dns = CompletableFuture.completedFuture("");
        awaitLookups(client, 2);
        dns = new CompletableFuture<>();
        awaitLookups(client, 1);
        serve("n1", "127.0.0.1", null);
        awaitResponse(client, "n1");
    }

    @Test
    void nameThatResolvesLateIsExplainedAndThenReached() throws Exception {
        dns = CompletableFuture.completedFuture("");
        serve("n1", "127.0.0.1", null);
        RaftRpc client = client(null);
        assertThat(reason(client)).isEqualTo("the name does not resolve");
        assertThat(ask(client))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(ConnectionFailureException.class);

        dns = CompletableFuture.completedFuture("127.0.0.1");
        awaitResponse(client, "n1");
    }

    @Test
    void certificateIsCheckedAgainstTheMemberNameNotTheListenAddress(@TempDir Path directory) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        TlsFiles named = authority.issue("named", "DNS:" + member.getIp());
        serve("named", "127.0.0.1", tls(named));
        serve("unnamed", "127.0.0.2", tls(authority.issue("unnamed", "IP:127.0.0.2")));
        RaftRpc client = client(tls(named));
        awaitResponse(client, "named");

        dns = CompletableFuture.completedFuture("127.0.0.2");
        await().atMost(TIMEOUT).until(() -> reason(client).contains(member.getIp()));
    }

    private static PeerTls tls(TlsFiles files) throws Exception {
        return PeerTls.load(files, new Troubles());
    }

    private void awaitLookups(RaftRpc client, int count) {
        int goal = lookups.get() + count;
        await().atMost(TIMEOUT).until(() -> !client.connected(member) && lookups.get() >= goal);
    }

    private void awaitResponse(RaftRpc client, String nodeId) {
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> ask(client).join(), nodeId::equals);
    }

    private String reason(RaftRpc client) {
        return ask(client).exceptionally(CallFailure::reason).join();
    }

    private CompletableFuture<String> ask(RaftRpc client) {
        return client.call(member, new HelloRequest("n2", "", ""), HelloReply.class, TIMEOUT)
                .thenApply(HelloReply::nodeId);
    }

    private void serve(String nodeId, String ip, @Nullable PeerTls tls) throws IOException {
        RaftRpc server = resources.add(new RaftRpc(member, new BindAddress(ip, member.getPort()), tls));
        server.serve(
                HelloRequest.class,
                HelloReply.class,
                Runnable::run,
                (request, reply) -> reply.accept(HelloReply.unformed(HelloReply.FREE, nodeId, "", "")));
        server.start();
    }

    private RaftRpc client(@Nullable PeerTls tls) throws IOException {
        Endpoint own = Ports.free(1).get(0);
        RaftRpc client =
                resources.add(new RaftRpc(own, new BindAddress(own.getIp(), own.getPort()), tls, this::lookUp));
        client.start();
        return client;
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        CompletableFuture<String> current = dns;
        lookups.incrementAndGet();
        String ip = current.join();
        if (ip.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {
            InetAddress.getByAddress(host, InetAddress.getByName(ip).getAddress())
        };
    }
}
