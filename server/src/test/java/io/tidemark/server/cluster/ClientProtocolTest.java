package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.server.remoting.RocketMq4Client;
import io.tidemark.testkit.Checks;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.history.History;
import io.tidemark.testkit.history.Operation;
import io.tidemark.testkit.history.OperationKind;
import io.tidemark.testkit.history.Outcome;
import io.tidemark.testkit.load.ClientLoad;
import io.tidemark.testkit.load.LoadShape;
import io.tidemark.testkit.load.Observations;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.WireRequests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Read-your-writes, errors for RocketMQ 4's client, and client text in the log, on real nodes. */
@Tag("slow")
class ClientProtocolTest {

    private static final int COMMITS = 200;
    private static final PositionKey KEY = PositionKey.of("", "orders", "billing", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final WireRequests requests = new WireRequests();

    @Test
    void aReadSeesTheOnewayCommitsBeforeItThroughEveryNode() throws Exception {
        LocalCluster cluster = clusters.formed(directory);
        cluster.awaitAllFollow();
        long offset = 0;
        for (int round = 0; round < 5; round++) {
            for (ClusterNode node : cluster.nodes()) {
                long first = offset;
                // An election may reject commits; then the read is rejected too, and all are sent again.
                RemotingCommand read = await().atMost(ClusterNode.PATIENCE)
                        .until(() -> commitOnewayAndRead(node, first), response -> response.code() != 14);
                offset += COMMITS;
                assertThat(read.extFields().get("offset"))
                        .as("through %s: %s", node, read)
                        .isEqualTo(Long.toString(offset));
            }
        }
    }

    private RemotingCommand commitOnewayAndRead(ClusterNode node, long after) throws Exception {
        try (RawClient client = WireRequests.connect(node)) {
            for (int i = 1; i <= COMMITS; i++) {
                client.send(requests.commit(new Position(KEY, after + i)).asOneway());
            }
            return client.call(requests.query(KEY));
        }
    }

    @Test
    void pipelinedReadsPassTheCheckersAcrossAFailover() {
        LocalCluster cluster = clusters.formed(directory);
        Observations observations = new Observations(1_000_000);
        try (ClientLoad load = ClientLoad.start(cluster, "orders", LoadShape.LIGHT, observations, new Random(1))) {
            load.awaitSeen(Checks.COMPLETED_MIN);
            cluster.killLeader().start();
            cluster.awaitAllFollow();
            load.awaitAcknowledged(COMMITS);
            load.finish();
        }
        History history = observations.finish();

        assertThat(Checks.judge(history, observations)).isEmpty();
        assertThat(history.operations())
                .filteredOn(operation -> operation.client().equals("pipelining") && operation.outcome() == Outcome.OK)
                .extracting(Operation::kind)
                .contains(OperationKind.COMMIT, OperationKind.QUERY);
    }

    @Test
    void rocketMq4NeverTakesALostQuorumOrAStartingNodeForNoOffset() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("brokerName", "broker-a");
        ClusterNode node = cluster.nodes().get(0);
        String address = node.address().toString();
        try (RocketMq4Client client = new RocketMq4Client(address, "", "unused")) {
            client.addRoute("broker-a", address);
            cluster.form();
            try (var connection = node.connect()) {
                long unused = Patience.untilResponse(() -> connection.commit(new Position(KEY, 1_000)));
            }
            assertThat(awaitKnown(client)).isEqualTo(1_000);

            cluster.others(node).forEach(ClusterNode::kill);
            assertThat(read(client)).as("without a quorum").isEqualTo(RocketMq4Client.UNKNOWN);
            node.awaitOutput("its offset query failed with UNAVAILABLE");

            node.kill();
            node.start();
            node.awaitStatus();
            assertThat(read(client)).as("at a starting node").isEqualTo(RocketMq4Client.UNKNOWN);

            cluster.others(node).forEach(ClusterNode::start);
            assertThat(awaitKnown(client)).isEqualTo(1_000);
        }
    }

    private static long awaitKnown(RocketMq4Client client) {
        return await().atMost(ClusterNode.PATIENCE)
                .until(() -> read(client), offset -> offset != RocketMq4Client.UNKNOWN);
    }

    private static long read(RocketMq4Client client) throws ReflectiveOperationException {
        return client.readOffset("broker-a", "orders", "billing", 0);
    }

    @Test
    void controlCharactersInAMembershipRequestAreEscapedInTheLog() throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        cluster.form();
        ClusterNode node = cluster.awaitLeader();

        try (RawClient client = WireRequests.connect(node)) {
            client.call(requests.request(RequestCode.REMOVE_MEMBER, ExtFields.of("node", "n9\nforged\u001b[2J")));
        }

        Path log = node.logs().resolve("tidemark.log");
        await().atMost(ClusterNode.PATIENCE).until(() -> Files.readString(log).contains("forged"));
        assertThat(Files.readString(log)).contains("n9\\nforged\\u001b[2J").doesNotContain("\nforged", "\u001b");
    }
}
