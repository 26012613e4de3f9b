package io.tidemark.server.cluster;

import static io.tidemark.server.cluster.Commands.addresses;
import static io.tidemark.server.cluster.Commands.run;
import static io.tidemark.server.cluster.Commands.settings;
import static io.tidemark.server.cluster.Patience.awaitWarning;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.ClaimedGroup;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operating/addresses.md. A node moves by taking its Raft port to another loopback address. */
@Tag("slow")
class AddressChangeTest {

    private static final PositionKey KEY = PositionKey.of("", "orders", "billing", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final Map<ClusterNode, String> raft = new LinkedHashMap<>();

    @Test
    void theLeaderMovesAndThenAllNodesMoveWithoutLosingAnything() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("electionTimeoutMillis", "1500");
        cluster.nodes().forEach(node -> raft.put(node, node.raftAddress()));
        ClusterNode moved = cluster.form();
        String servers = addresses(cluster.nodes());
        try (TidemarkClient client = cluster.client()) {
            ClaimedGroup claim = Patience.untilResponse(() -> client.claim("billing", "", "worker"));
            assertThat(Patience.untilResponse(() -> claim.commit(new Position(KEY, 7))))
                    .isPositive();
            run("bookmarks", "create", "before-moves", "--group", "billing", "--execute", "--server", servers);

            moveOne(cluster, moved, servers);

            // The moved node misses a change, and the others are killed before a snapshot covers it.
            ClusterNode newest = cluster.others(moved).get(0);
            newest.set("flushConsumerOffsetInterval", "3600000");
            assertThat(newest.stop()).isZero();
            cluster.start();
            moved.kill();
            cluster.makeLeader(newest);
            run(
                    "offsets",
                    "set",
                    "--group",
                    "audit",
                    "--topic",
                    "orders",
                    "--queue",
                    "0",
                    "--offset",
                    "42",
                    "--reason",
                    "last-change",
                    "--execute",
                    "--server",
                    servers);
            cluster.killAll();

            moveAll(cluster, newest, moved, servers);

            assertThat(client.fetch(KEY).offset()).contains(7L);
            assertThat(client.fetch(PositionKey.of("", "orders", "audit", 0)).offset())
                    .contains(42L);
            assertThat(Patience.untilResponse(() -> claim.commit(new Position(KEY, 8))))
                    .isPositive();
        }
        assertThat(run("bookmarks", "list", "--server", servers)).contains("before-moves");
        await().atMost(ClusterNode.PATIENCE)
                .untilAsserted(() -> assertThat(run(
                                "offsets",
                                "history",
                                "--group",
                                "audit",
                                "--server",
                                moved.address().toString()))
                        .contains("last-change")
                        .doesNotContain("incomplete"));
    }

    private void moveOne(LocalCluster cluster, ClusterNode node, String servers) {
        node.kill();
        readdress(cluster, List.of(node), "127.0.0.2");
        node.start();
        String member = node + "=" + raft.get(node);
        awaitWarning(node, "tidemark member update " + member);
        cluster.awaitFollows(cluster.others(node));

        assertThat(run(1, "member", "add", member, "--execute", "--server", servers))
                .contains("member update " + member);
        assertThat(run("member", "update", member, "-o", "csv", "--server", servers))
                .contains(node + "," + node.raftAddress() + ",voter,\n", node + "," + raft.get(node) + ",,voter\n");
        run("member", "update", member, "--execute", "--server", servers);
        run("member", "update", member, "--execute", "--server", servers);

        cluster.makeLeader(node);
        assertThat(node.awaitStatus().members())
                .allMatch(Member::voter)
                .extracting(Member::raft)
                .containsExactlyInAnyOrderElementsOf(raft.values());
        assertThat(node.data().resolve("raft.lost-1")).doesNotExist();
        await().atMost(ClusterNode.PATIENCE)
                .untilAsserted(() -> assertThat(node.data().resolve("address")).exists());
    }

    private void moveAll(LocalCluster cluster, ClusterNode newest, ClusterNode behind, String servers)
            throws Exception {
        String old = raft.get(behind);
        readdress(cluster, cluster.nodes(), "127.0.0.3");
        cluster.nodes().forEach(ClusterNode::start);
        awaitWarning(behind, "address changed from " + old);
        cluster.nodes().forEach(node -> awaitWarning(node, "addresses.md#change-addresses"));
        cluster.killAll();

        assertThat(run(1, "recover", "--config", settings(behind), "--other-logs", lastEntry(newest), "--execute"))
                .contains("Recover " + newest + " instead");

        assertThat(run("recover", "--config", settings(newest), "--other-logs", lastEntry(behind), "--execute"))
                .contains("no acknowledged commit is lost");
        for (ClusterNode node : cluster.others(newest)) {
            node.wipe();
        }
        cluster.nodes().forEach(ClusterNode::start);
        cluster.awaitFollows(newest);
        for (ClusterNode node : cluster.others(newest)) {
            run("member", "add", node + "=" + raft.get(node), "--execute", "--server", servers);
            run("member", "promote", node.name(), "--execute", "--server", servers);
        }
    }

    private static String lastEntry(ClusterNode node) {
        return run("recover", "--config", settings(node)).replaceFirst("(?s).*The last log entry is (\\S+)\\..*", "$1");
    }

    private void readdress(LocalCluster cluster, List<ClusterNode> nodes, String host) {
        nodes.forEach(node -> raft.put(node, node.raftAddress().replace("127.0.0.1", host)));
        cluster.set("members", raft.entrySet().stream().map(Object::toString).collect(joining(",")));
    }
}
