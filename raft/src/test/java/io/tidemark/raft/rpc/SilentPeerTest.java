package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.core.ReplicatorGroupImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.impl.core.DefaultRaftClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings.BindAddress;
import io.tidemark.testkit.SilentPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Calls to a peer whose address or name is silent. A call that waited for its own timeout would exceed the test's. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SilentPeerTest {

    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final HelloRequest HELLO = new HelloRequest("n2", "", "");

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final CompletableFuture<InetAddress[]> dns = new CompletableFuture<>();
    private final Endpoint own = Ports.free(1).get(0);
    private final RaftRpc rpc = new RaftRpc(own, new BindAddress(own.getIp(), own.getPort()), null, host -> dns.join());

    /** Whether the connection was usable when JRaft was notified of it. */
    private final CompletableFuture<Boolean> notified = new CompletableFuture<>();

    private final DefaultRaftClientService jraft = new DefaultRaftClientService(new ReplicatorGroupImpl() {
        @Override
        public void checkReplicator(PeerId peer, boolean lockNode) {
            notified.complete(jraft.isConnected(peer.getEndpoint()));
        }
    });

    SilentPeerTest() throws IOException {}

    @BeforeEach
    void start() throws IOException {
        rpc.serve(
                HelloRequest.class,
                HelloReply.class,
                Runnable::run,
                (request, reply) -> reply.accept(HelloReply.unformed(HelloReply.FREE, "n1", "", "")));
        rpc.start();
        PeerNodeOptions options = new PeerNodeOptions(rpc);
        options.setRpcConnectTimeoutMs((int) LONG.toMillis());
        jraft.init(options);
    }

    @AfterEach
    void stop() throws Exception {
        resolve();
        jraft.shutdown();
        rpc.close();
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void jraftDoesNotWaitForAConnection() throws IOException {
        assertThat(jraft.connect(silentAddress())).isFalse();
    }

    @Test
    void requestOfJraftFailsAtOnceAsNotSent() throws IOException {
        ReadIndexRequest read = ReadIndexRequest.newBuilder()
                .setGroupId("group")
                .setServerId("n2")
                .build();

        assertThat(jraft.readIndex(silentAddress(), read, (int) LONG.toMillis(), null))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(ConnectionFailureException.class);
    }

    @Test
    void silentPeersDelayNoConnectionToAnother() throws IOException {
        for (int i = 0; i < 3; i++) {
            assertThat(jraft.connect(silentAddress())).isFalse();
        }

        jraft.connect(own);

        assertThat(notified).succeedsWithin(SOON).isEqualTo(true);
    }

    @Test
    void callReturnsWhileItConnectsAndFailsWhenThePortCloses() throws IOException {
        CompletableFuture<HelloReply> response = rpc.call(silentAddress(), HELLO, HelloReply.class, LONG);
        assertThat(response).isNotDone();

        rpc.close();

        await().until(response::isCompletedExceptionally);
    }

    @Test
    void callReturnsWhileTheNameIsLookedUp() {
        CompletableFuture<HelloReply> response = rpc.call(ownByName(), HELLO, HelloReply.class, LONG);
        assertThat(response).isNotDone();

        resolve();

        assertThat(response.thenApply(HelloReply::nodeId)).succeedsWithin(SOON).isEqualTo("n1");
    }

    @Test
    void failureSaysWhetherTheAddressOrTheResolverWasSilent() throws IOException {
        assertThat(reason(silentAddress())).isEqualTo(CallFailure.TIMED_OUT);
        assertThat(reason(ownByName())).isEqualTo("the DNS resolver has not responded");
    }

    private String reason(Endpoint peer) {
        return rpc.call(peer, HELLO, HelloReply.class, Duration.ofMillis(100))
                .thenApply(HelloReply::nodeId)
                .exceptionally(CallFailure::reason)
                .join();
    }

    private Endpoint ownByName() {
        return new Endpoint("n1.tidemark.test", own.getPort());
    }

    private void resolve() {
        dns.complete(new InetAddress[] {InetAddress.getLoopbackAddress()});
    }

    private Endpoint silentAddress() throws IOException {
        SilentPort port = new SilentPort(0);
        resources.add(port);
        return new Endpoint(own.getIp(), port.port());
    }

    @Test
    void failureSaysWhetherTheConnectionWasRejectedOrTheResponseWasLate() throws IOException {
        ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        resources.add(mute);

        assertThat(reason(new Endpoint(own.getIp(), mute.getLocalPort()))).isEqualTo(CallFailure.TIMED_OUT);
        assertThat(reason(Ports.free(1).get(0))).isEqualTo("connection refused");
    }

    @Test
    @EnabledOnOs(OS.LINUX) // has a second loopback address
    void aPeerIsReachedAtTheSecondAddressOfItsName() throws IOException {
        Socket rejecting = new Socket();
        resources.add(rejecting);
        rejecting.bind(new InetSocketAddress("127.0.0.2", own.getPort()));
        dns.complete(new InetAddress[] {rejecting.getLocalAddress(), InetAddress.getByName(own.getIp())});

        await().untilAsserted(() -> assertThat(reason(ownByName())).isEqualTo("n1"));
    }

    /** JRaft repeats a failed request after a heartbeat interval. Without a connection by then, it would wait for another. */
    @Test
    void requestThatLosesItsConnectionStartsANewOne() throws IOException {
        ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        resources.add(peer);
        peer.setSoTimeout((int) SOON.toMillis());
        Endpoint address = new Endpoint(own.getIp(), peer.getLocalPort());
        assertThat(rpc.connect(address)).succeedsWithin(SOON);
        CompletableFuture<HelloReply> response = rpc.send(address, HELLO, HelloReply.class, LONG);
        try (Socket first = peer.accept()) {
            assertThat(first.getInputStream().read()).isNotNegative();
        }

        assertThat(response).failsWithin(SOON);
        try (Socket second = peer.accept()) {
            assertThat(second.isConnected()).isTrue();
        }
    }
}
