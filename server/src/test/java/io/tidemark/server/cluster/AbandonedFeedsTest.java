package io.tidemark.server.cluster;

import static io.tidemark.server.remoting.BrokerSession.rowsOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.FollowBrokerRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.WatchResponseHeader;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.WireRequests;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many clients ask a node with the default heap for a large feed, and never read the response. */
@Tag("slow")
class AbandonedFeedsTest {

    private static final int CLIENTS = 250;
    private static final int POSITIONS = 250_000;
    private static final int BATCH_POSITIONS = 10_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final WireRequests requests = new WireRequests();
    private final List<RawClient> clients = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
    }

    @ParameterizedTest(name = "hangUp={0}")
    @ValueSource(booleans = {true, false})
    void theNodeLivesAndServesAnotherBrokersFeed(boolean hangUp) throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        cluster.node("n1").heap("512m");
        ClusterNode node = cluster.form();
        RawClient slave = connect(node);
        long since;
        try (TidemarkClient writer = cluster.client()) {
            writer.commitAll(List.of(position("small", 0)));
            succeeded(slave.call(follow("large", FollowBrokerRequestHeader.START)));
            since = WatchResponseHeader.from(succeeded(slave.call(follow("small", FollowBrokerRequestHeader.START)))
                            .extFields())
                    .revision();
            for (int first = 0; first < POSITIONS; first += BATCH_POSITIONS) {
                writer.commitAll(IntStream.range(first, first + BATCH_POSITIONS)
                        .mapToObj(number -> position("large", number))
                        .toList());
            }
            writer.commitAll(List.of(position("small", 8)));
        }

        for (int i = 0; i < CLIENTS; i++) {
            connect(node).send(follow("large", since));
        }
        if (hangUp) {
            for (RawClient client : clients.subList(1, clients.size())) {
                client.close();
            }
        }

        long startNanos = System.nanoTime();
        assertThat(rowsOf(slave.call(follow("small", since)))).hasSize(1);
        Duration delay = Duration.ofNanos(System.nanoTime() - startNanos);
        // This response comes after those of all earlier requests for the same feed.
        try (Socket socket = new Socket(node.address().host(), node.address().port())) {
            RawClient last = RawClient.over(socket);
            socket.setSoTimeout((int) ClusterNode.PATIENCE.toMillis());
            assertThat(rowsOf(last.call(follow("large", since)))).hasSize(POSITIONS / 8);
        }
        assertThat(node.isRunning()).isTrue();
        assertThat(delay).isLessThan(Duration.ofSeconds(3));
    }

    private RawClient connect(ClusterNode node) throws IOException {
        RawClient client = WireRequests.connect(node);
        clients.add(client);
        return client;
    }

    private RemotingCommand follow(String broker, long since) {
        return requests.request(
                RequestCode.FOLLOW_BROKER,
                new FollowBrokerRequestHeader(broker, since, 0)
                        .toFields()
                        .with(FieldName.VERSION, BuildVersion.CURRENT));
    }

    /** The names are long enough for a response of more than 3 MB. */
    private static Position position(String broker, int number) {
        return new Position(PositionKey.of(broker, "orders", "g".repeat(100) + number / 8, number % 8), 1);
    }
}
