package io.tidemark.raft.rpc;

import static io.tidemark.raft.rpc.PeerConnectionLimit.PROVEN_MAX;
import static io.tidemark.raft.rpc.PeerConnectionLimit.UNPROVEN_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeerConnectionLimitTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final PeerConnectionLimit connections = new PeerConnectionLimit();

    @Test
    void floodClosesOnlyItsOwnOldestConnections() {
        EmbeddedChannel memberOnTheSameHost = accept("127.0.0.1");
        connections.served(memberOnTheSameHost);
        EmbeddedChannel memberInHandshake = accept("127.0.0.2");

        List<EmbeddedChannel> flood =
                Stream.generate(() -> accept("127.0.0.1")).limit(500).toList();

        assertThat(memberOnTheSameHost.isOpen()).isTrue();
        assertThat(memberInHandshake.isOpen()).isTrue();
        assertThat(flood).filteredOn(EmbeddedChannel::isOpen).isEqualTo(flood.subList(500 - (UNPROVEN_MAX - 1), 500));
    }

    @Test
    void closedConnectionsFreeTheirPlaces() {
        EmbeddedChannel unproven = accept("127.0.0.1");
        EmbeddedChannel proven = served();
        for (int i = 0; i < 2 * PROVEN_MAX; i++) {
            accept("127.0.0.1").finish();
            served().finish();
        }

        assertThat(List.of(unproven, proven)).allMatch(EmbeddedChannel::isOpen);
    }

    @Test
    void leastRecentlyUsedOfTooManyProvenConnectionsIsClosed() {
        List<EmbeddedChannel> proven =
                Stream.generate(this::served).limit(PROVEN_MAX).toList();
        connections.served(proven.get(0));

        assertThat(served().isOpen()).isTrue();
        assertThat(proven).filteredOn(channel -> !channel.isOpen()).containsExactly(proven.get(1));
    }

    @Test
    void membersStayConnectedAndCanConnectWhileThePortIsFull() throws Exception {
        List<Endpoint> addresses = Ports.free(3);
        List<SocketChannel> idle = new ArrayList<>();
        try (RaftRpc server = new RaftRpc(addresses.get(0));
                RaftRpc early = new RaftRpc(addresses.get(1));
                RaftRpc late = new RaftRpc(addresses.get(2))) {
            server.serve(
                    PeerStateRequest.class,
                    PeerStateReply.class,
                    Runnable::run,
                    (request, reply) ->
                            reply.accept(new PeerStateReply("group", "n1", "", "", 0, false, "", 0, "", 1, 1)));
            server.start();
            early.start();
            late.start();
            assertThat(ask(early, server)).isEqualTo("n1");

            for (int i = 0; i < 4 * UNPROVEN_MAX; i++) {
                idle.add(SocketChannel.open(new InetSocketAddress(
                        server.address().getIp(), server.address().getPort())));
                idle.get(i).configureBlocking(false);
            }
            await().atMost(TIMEOUT).until(() -> countOpen(idle), open -> open == UNPROVEN_MAX);

            assertThat(early.connected(server.address())).isTrue();
            assertThat(ask(late, server)).isEqualTo("n1");
        } finally {
            for (SocketChannel socket : idle) {
                socket.close();
            }
        }
    }

    private static int countOpen(List<SocketChannel> sockets) throws IOException {
        int open = 0;
        for (SocketChannel socket : sockets) {
            open += socket.read(ByteBuffer.allocate(1)) < 0 ? 0 : 1;
        }
        return open;
    }

    private static String ask(RaftRpc client, RaftRpc server) throws Exception {
        return client.call(server.address(), new PeerStateRequest("group"), PeerStateReply.class, TIMEOUT)
                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .nodeId();
    }

    private EmbeddedChannel served() {
        EmbeddedChannel channel = accept("127.0.0.1");
        connections.served(channel);
        return channel;
    }

    private EmbeddedChannel accept(String host) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(host, 1);
            }
        };
        connections.accepted(channel);
        return channel;
    }
}
