package io.tidemark.server.cluster;

import static io.tidemark.server.cluster.Commands.addresses;
import static io.tidemark.server.cluster.Commands.run;
import static io.tidemark.server.cluster.Commands.settings;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.testkit.Release;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.RawClient;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** No node serves data below the newest format level, and no backup has a lower one. */
@Tag("slow")
class FormatLevelClusterTest {
    private static final String LEVEL_ONE_BACKUP = Path.of(
                    "../table/src/test/resources/golden/consumerOffset-tidemark-1.json")
            .toAbsolutePath()
            .toString();
    private static final PositionKey RESTORED = PositionKey.of("", "TopicTest", "CG_order", 0);
    private static final PositionKey OF_LEVEL_TWO = PositionKey.of("", "%RETRY%billing+orders", "billing", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void aBackupIsCompleteEvenIfTheRequestNamesNoFormatLevel() throws Exception {
        LocalCluster cluster = clusters.create(directory, 1, NodeJvm.prepared());
        ClusterNode node = cluster.form();
        try (TidemarkClient client = cluster.client();
                RawClient raw = RawClient.connect(new InetSocketAddress(
                        node.address().host(), node.address().port()))) {
            Patience.untilResponse(() -> client.commit(new Position(RESTORED, 1)));

            RemotingCommand backup =
                    raw.call(RemotingCommand.request(RequestCode.READ_SNAPSHOT, 1, ExtFields.EMPTY, new byte[0]));

            assertThat(backup.body()).asString(UTF_8).contains("\"format\":6");
        }
    }

    @Test
    void aClusterRestoredFromTheFirstFormatRaisesItsLevel() throws Exception {
        LocalCluster cluster = clusters.create(directory, 1, NodeJvm.prepared());
        ClusterNode node = cluster.form();
        node.kill();
        run("restore", LEVEL_ONE_BACKUP, "--config", settings(node), "--replace", "--execute");

        cluster.start();

        assertServesTheNewestLevel(cluster);
    }

    /** The leader is upgraded last, so a follower must not wait for it. */
    @Test
    void theFirstUpgradedFollowerRaisesTheLevelAndCanBeRolledBack() throws Exception {
        Set<String> upgraded = ConcurrentHashMap.newKeySet();
        LocalCluster cluster =
                clusters.create(directory, 2, MixedBuilds.launcher(Release.predecessor(), directory, upgraded));
        ClusterNode leader = cluster.form();
        ClusterNode follower = cluster.others(leader).get(0);
        cluster.killAll();
        run("restore", LEVEL_ONE_BACKUP, "--config", settings(leader), "--replace", "--execute");
        leader.start();
        follower.wipe();
        upgraded.add(follower.name());
        follower.start();
        cluster.awaitFollows(leader);
        follower.awaitOutput("is open");
        run(
                "member",
                "add",
                follower.name() + "=" + follower.raftAddress(),
                "--execute",
                "--server",
                addresses(List.of(leader)));

        follower.awaitOutput("raised the cluster's format level to 5");
        assertThat(cluster.awaitLeader()).isEqualTo(leader);
        assertThat(follower.stop()).isZero();
        upgraded.clear();
        cluster.start();

        assertServesTheNewestLevel(cluster);
    }

    private static void assertServesTheNewestLevel(LocalCluster cluster) throws Exception {
        try (TidemarkClient client = cluster.client()) {
            Patience.untilResponse(() -> client.commit(new Position(OF_LEVEL_TWO, 7)));
            assertThat(client.fetch(RESTORED).offset()).contains(250L);
            client.operation("with an author").reset(List.of(new Position(RESTORED, 4)));
            assertThat(client.history().events(HistoryQuery.ofGroup("CG_order")).items())
                    .extracting(HistoryEvent::reason)
                    .containsExactly("with an author");
        }
        assertThat(run("cluster", "upgrade", "--execute", "--server", addresses(cluster.nodes())))
                .contains("format level 5", "nothing to do");
    }
}
