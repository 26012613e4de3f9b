package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.Release;
import io.tidemark.testkit.TestSeed;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of the previous release node by node under load, and rolls one node back. */
@Tag("slow")
class RollingUpgradeTest {

    private static final int COMMITS_PER_STEP = 50;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    /** The names of the nodes that start from this build; all others start from the earlier release. */
    private final Set<String> upgraded = ConcurrentHashMap.newKeySet();

    @Test
    void thePredecessorLeadsFollowsAndSharesItsDataWithThisBuild() throws Exception {
        LocalCluster cluster =
                clusters.create(directory, 3, MixedBuilds.launcher(Release.predecessor(), directory, upgraded));
        ClusterNode first = cluster.form();
        try (CheckedLoad load = CheckedLoad.start(cluster, new Random(TestSeed.next(RollingUpgradeTest.class)))) {
            load.awaitAcknowledged(COMMITS_PER_STEP);
            restart(cluster, first, true, load);
            cluster.makeLeader(first);
            load.awaitAcknowledged(COMMITS_PER_STEP);
            for (ClusterNode node : cluster.others(first)) {
                restart(cluster, node, true, load);
            }
            restart(cluster, first, false, load);
            cluster.makeLeader(first);
            load.awaitAcknowledged(COMMITS_PER_STEP);
            restart(cluster, first, true, load);
            load.finish();
        }
    }

    private void restart(LocalCluster cluster, ClusterNode node, boolean newBuild, CheckedLoad load) {
        assertThat(node.stop()).as("exit code of %s", node).isZero();
        if (newBuild) {
            upgraded.add(node.name());
        } else {
            upgraded.remove(node.name());
        }
        cluster.start();
        load.awaitAcknowledged(COMMITS_PER_STEP);
    }
}
