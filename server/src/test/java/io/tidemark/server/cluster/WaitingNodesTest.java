package io.tidemark.server.cluster;

import static io.tidemark.server.cluster.Commands.addresses;
import static io.tidemark.server.cluster.Commands.run;
import static io.tidemark.server.cluster.Commands.settings;
import static io.tidemark.server.cluster.Patience.awaitWarning;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operating/install.md with nodes that always start with the same arguments. */
@Tag("slow")
class WaitingNodesTest {

    private static final PositionKey KEY = PositionKey.of("", "orders", "billing", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void nodesWithoutDataWaitForTheOperatorsCommand() throws Exception {
        LocalCluster cluster = clusters.create(directory.resolve("cluster"), 3);
        cluster.set("waitWhenEmpty", "true");
        cluster.set("electionTimeoutMillis", "1500");
        String servers = addresses(cluster.nodes());
        ClusterNode first = cluster.node("n1");
        ClusterNode second = cluster.node("n2");
        ClusterNode third = cluster.node("n3");

        // The requests go to n2, although n1 creates the cluster id.
        String one = second.address().toString();
        first.start();
        second.start();
        awaitWarning(second, "tidemark cluster form --execute");
        assertThat(run("cluster", "form", "--server", one)).contains("Add --execute");
        assertThat(run(3, "cluster", "form", "--execute", "--timeout", "1", "--server", one))
                .contains("no response yet from", "n3");
        third.start();
        assertThat(run("cluster", "form", "--execute", "--reason", "install", "--server", one))
                .contains("is the leader");
        assertThat(run("cluster", "form", "--execute", "--server", servers)).contains("exists. Nothing was changed");
        assertThat(second.logs().resolve("audit.log")).content().contains("FORM_CLUSTER", "install");
        try (TidemarkClient client = cluster.client()) {
            assertThat(Patience.untilResponse(() -> client.commit(new Position(KEY, 7))))
                    .isPositive();
        }
        String backup = directory.resolve("backup.json").toString();
        run("backup", backup, "--server", servers);

        third.kill();
        third.wipe();
        third.start();
        awaitWarning(third, "tidemark member replace n3 --execute");
        assertThat(run(
                        "cluster",
                        "form",
                        "--execute",
                        "--server",
                        third.address().toString()))
                .contains("exists", "Nothing was changed");
        run("member", "replace", "n3", "--execute", "--server", servers);

        second.kill();
        Files.writeString(second.raftMeta(), "corrupt");
        second.start();
        awaitWarning(second, "tidemark member replace n2 --execute");
        run("member", "replace", "n2", "--execute", "--server", servers);
        assertThat(second.data().resolve("raft.lost-1")).exists();
        cluster.awaitEqualReplicas();

        cluster.killAll();
        for (ClusterNode node : cluster.nodes()) {
            node.wipe();
            node.start();
        }
        cluster.nodes().forEach(node -> awaitWarning(node, "restore a backup"));
        assertThat(first.stop()).isZero();
        run("restore", backup, "--config", settings(first), "--execute");
        first.start();
        cluster.awaitFollows(first);
        for (ClusterNode node : cluster.others(first)) {
            run("member", "add", node + "=" + node.raftAddress(), "--execute", "--server", servers);
            run("member", "promote", node.name(), "--execute", "--server", servers);
        }
        try (TidemarkClient client = cluster.client()) {
            assertThat(client.fetch(KEY).offset()).contains(7L);
        }
    }
}
