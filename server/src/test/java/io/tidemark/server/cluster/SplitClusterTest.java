package io.tidemark.server.cluster;

import static io.tidemark.server.cluster.Commands.addresses;
import static io.tidemark.server.cluster.Commands.run;
import static io.tidemark.server.cluster.Commands.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An operator restores one backup on every host, as etcd's procedure has it. */
@Tag("slow")
class SplitClusterTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void nodesThatStartedApartNameTheSplitAndALaterOneGetsTheRemedy() throws Exception {
        LocalCluster cluster = clusters.formed(directory.resolve("cluster"));
        String backup = directory.resolve("backup.json").toString();
        try (TidemarkClient client = cluster.client()) {
            assertThat(Patience.untilResponse(() -> client.commit(new Position(PositionKey.of("", "t", "g", 0), 1))))
                    .isPositive();
        }
        run("backup", backup, "--server", addresses(cluster.nodes()));
        cluster.killAll();
        cluster.nodes().forEach(node -> run("restore", backup, "--config", settings(node), "--replace", "--execute"));

        List<ClusterNode> apart = cluster.nodes().subList(0, 2);
        for (ClusterNode node : apart) {
            node.start();
            cluster.awaitFollows(node);
            node.pause();
        }
        for (ClusterNode node : apart) {
            node.resume();
        }
        for (ClusterNode node : apart) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(
                                    run(1, "cluster", "status", "-o", "wide", "--server", addresses(List.of(node))))
                            .contains("the cluster is split", "member add"));
        }

        ClusterNode late = cluster.nodes().get(2);
        late.start();
        assertThat(late.awaitExit()).isEqualTo(4);
        assertThat(late.output()).contains("on only one node", "member add");
    }
}
