package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static io.tidemark.client.Orders.key;
import static io.tidemark.client.ScriptedCluster.LONG;
import static io.tidemark.client.ScriptedCluster.SHORT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.QueryOffsetsResponseBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Which node a client asks, and which ones it leaves. */
@Timeout(60)
class ClientRoutingTest {

    @RegisterExtension
    final ScriptedCluster cluster = new ScriptedCluster();

    private final ScriptedMember n1 = cluster.n1;
    private final ScriptedMember n2 = cluster.n2;

    @BeforeAll
    static void loadClasses() throws Exception {
        ScriptedCluster.loadClasses();
    }

    @Test
    void theLeaderIsFoundThroughAFollower() throws Exception {
        try (TidemarkClient client =
                TidemarkClient.builder().servers(n2.address()).build()) {
            await().until(() -> {
                client.commit(at(0, 1));
                return !n1.commitsSeen().isEmpty();
            });
        }
    }

    @Test
    void aNodeOfAnUnsupportedReleaseGetsNoRequest() throws Exception {
        n1.version = "0.7.0";
        try (TidemarkClient client = TidemarkClient.builder()
                .servers(n1.address())
                .deadline(Duration.ofSeconds(2))
                .build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1)))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("Upgrade all nodes to 0.8.0 first");
        }
        assertThat(n1.commitsSeen()).isEmpty();
    }

    @Test
    void commitsAreNotSentToAnotherClusterAtTheLeadersAddress() throws Exception {
        n1.belongsToAnotherCluster();
        try (TidemarkClient client =
                TidemarkClient.builder().servers(n2.address()).deadline(LONG).build()) {
            client.commit(at(0, 1));
            assertThat(client.clusterStatus().nodes())
                    .extracting(NodeReport::failure)
                    .anyMatch(failure -> failure.contains("belongs to another cluster"));
            client.commit(at(0, 2));
        }
        assertThat(n1.commitsSeen()).isEmpty();
        assertThat(n2.commitsSeen()).hasSize(2);
    }

    @Test
    void acceptsTheLeaderOfAReplacementCluster() throws Exception {
        try (TidemarkClient client =
                TidemarkClient.builder().servers(n2.address()).deadline(LONG).build()) {
            assertThat(client.clusterStatus().leader()).isPresent();
            n1.belongsToAnotherCluster();
            n2.belongsToAnotherCluster();
            await().until(() -> client.clusterStatus().leader().isPresent());
        }
    }

    @Test
    void snapshotTargetIsNotUsedForOtherRequests() throws Exception {
        n1.knowsNoLeader();
        try (ScriptedMember foreign = new ScriptedMember("n3");
                TidemarkClient client = TidemarkClient.builder()
                        .servers(n1.address())
                        .deadline(LONG)
                        .build()) {
            foreign.belongsToAnotherCluster();
            foreign.leads();
            client.writeSnapshot(foreign.address(), LONG);
            client.commit(at(0, 1));
            assertThat(foreign.commitsSeen()).isEmpty();
        }
        assertThat(n1.commitsSeen()).hasSize(1);
    }

    @Test
    void followsALeadershipTransfer() throws Exception {
        try (TidemarkClient client = cluster.client().build()) {
            client.commit(at(0, 1));
            n1.follows(n2);
            n2.leads();
            await().until(() -> {
                client.commit(at(0, 1));
                return !n2.commitsSeen().isEmpty();
            });
        }
    }

    @Test
    void unreachableNodeIsSkipped() throws Exception {
        try (TidemarkClient client = TidemarkClient.builder()
                .servers(nobodyListens(), n1.address())
                .deadline(LONG)
                .build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
    }

    @Test
    void serverThatAcceptsButStaysSilentIsSkipped() throws Exception {
        try (ScriptedNode silent = new ScriptedNode((request, peer) -> {});
                TidemarkClient client = TidemarkClient.builder()
                        .servers(silent.address(), n1.address())
                        .deadline(LONG)
                        .build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
    }

    @Test
    void hostNamesAreResolvedAndUnknownHostsSkipped() throws Exception {
        try (TidemarkClient client = TidemarkClient.builder()
                .servers("no-such-host.invalid:1", "localhost:" + n1.address().port())
                .deadline(LONG)
                .build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
    }

    @Test
    void failsAsUnavailableAtTheDeadlineIfNoServerIsReachable() throws Exception {
        try (TidemarkClient client = TidemarkClient.builder()
                .servers(nobodyListens())
                .deadline(SHORT)
                .build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1))).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(() -> client.fetch(key(0))).isInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void switchesAwayFromAnUnavailableNode() throws Exception {
        n1.rejects(ErrorKind.UNAVAILABLE);
        n2.leads();
        try (TidemarkClient client = cluster.client().build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
        assertThat(n2.commitsSeen()).containsExactly(List.of("orders/0=1"));
    }

    @Test
    void usesAnyRespondingNodeWithoutALeader() throws Exception {
        n1.knowsNoLeader();
        n2.knowsNoLeader();
        try (TidemarkClient client = cluster.client().build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
    }

    @Test
    void staleReadDoesNotWaitForADownServer() throws Exception {
        n1.knowsNoLeader();
        byte[] found = QueryOffsetsResponseBody.of(new long[] {7}).encode();
        n1.does((request, peer) -> peer.send(RemotingCommand.response(
                request, 0, null, AnswerHeader.read(9, true).toFields(), found)));
        try (SwitchedOff other = new SwitchedOff();
                TidemarkClient client = TidemarkClient.builder()
                        .servers(other.address(), n1.address())
                        .connectTimeout(LONG)
                        .deadline(LONG)
                        .build()) {
            ReadOptions soon = ReadOptions.stale().within(LONG.dividedBy(5));
            assertThat(client.fetch(key(0), soon).offset()).hasValue(7L);
        }
    }

    @Test
    void staleReadSwitchesAwayFromARejectingNode() throws Exception {
        byte[] found = QueryOffsetsResponseBody.of(new long[] {7}).encode();
        n1.knowsNoLeader();
        n1.rejects(ErrorKind.UNAVAILABLE);
        n2.knowsNoLeader();
        n2.does((request, peer) -> peer.send(RemotingCommand.response(
                request, 0, null, AnswerHeader.read(9, true).toFields(), found)));
        try (TidemarkClient client = cluster.client().build()) {
            assertThat(client.fetch(key(0), ReadOptions.stale()).offset()).hasValue(7L);
        }
    }

    @Test
    void switchesFromAPartitionedNodeToOneThatKnowsALeader() throws Exception {
        n1.knowsNoLeader();
        n1.does((request, peer) -> {});
        n2.leads();
        try (TidemarkClient client = cluster.client().build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
        assertThat(n2.commitsSeen()).hasSize(1);
    }

    @Test
    void readIsRetriedElsewhereWhenItsNodeFallsSilent() throws Exception {
        byte[] found = QueryOffsetsResponseBody.of(new long[] {7}).encode();
        n2.does((request, peer) -> peer.send(RemotingCommand.response(
                request, 0, null, AnswerHeader.read(9, false).toFields(), found)));
        try (FallingSilent silent = new FallingSilent();
                TidemarkClient client = TidemarkClient.builder()
                        .servers(silent.address(), n2.address())
                        .silenceMax(SHORT)
                        .answerWait(LONG)
                        .deadline(LONG)
                        .build()) {
            n2.leads();
            assertThat(client.fetch(key(0)).offset()).hasValue(7L);
            assertThat(silent.asked()).isTrue();
        }
    }

    private static ServerAddress nobodyListens() throws IOException {
        try (ServerSocket closedSoon = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new ServerAddress("127.0.0.1", closedSoon.getLocalPort());
        }
    }

    /** An address that never responds to a connection attempt, like a host without power. */
    private static final class SwitchedOff implements AutoCloseable {

        /** More than a listener with the shortest queue takes; to all others it is silent. */
        private static final int QUEUE_MIN = 8;

        private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final List<SocketChannel> queued = new ArrayList<>();

        SwitchedOff() throws IOException {
            for (int i = 0; i < QUEUE_MIN; i++) {
                SocketChannel channel = SocketChannel.open();
                queued.add(channel);
                channel.configureBlocking(false);
                channel.connect(listener.getLocalSocketAddress());
            }
        }

        ServerAddress address() {
            return new ServerAddress("127.0.0.1", listener.getLocalPort());
        }

        @Override
        public void close() throws IOException {
            for (SocketChannel channel : queued) {
                channel.close();
            }
            listener.close();
        }
    }

    /** A leader that responds to one status request, and then to nothing. */
    private static final class FallingSilent implements AutoCloseable {

        private final ScriptedMember status = new ScriptedMember("n1");
        private final ScriptedNode node;
        private volatile boolean asked;

        FallingSilent() {
            node = new ScriptedNode((request, peer) -> {
                if (request.code() != RequestCode.NODE_STATUS) {
                    asked = true;
                }
                if (!asked) {
                    status.status(request, peer);
                }
            });
            status.leads();
        }

        ServerAddress address() {
            return node.address();
        }

        boolean asked() {
            return asked;
        }

        @Override
        public void close() throws IOException {
            node.close();
            status.close();
        }
    }
}
