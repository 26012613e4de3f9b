package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.ConditionalOffset;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.RefusedException;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.testkit.Release;
import io.tidemark.testkit.TestSeed;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades a cluster of an earlier release node by node under load, rolls one node back, and raises the format level. */
@Tag("slow")
class RollingUpgradeTest {

    private static final Release FIRST = Release.of("0.1.0");

    private static final int COMMITS_PER_STEP = 50;
    private static final int DATA_REFUSED = 4;

    private static final PositionKey PLAIN = PositionKey.of("", "orders", "billing", 0);
    private static final PositionKey OPERATED = PositionKey.of("", "orders", "operated", 0);
    private static final List<PositionKey> EXTENDED = List.of(
            PositionKey.of("", "%RETRY%billing+orders", "billing", 0),
            PositionKey.of("", "orders", "g".repeat(255), 0),
            PositionKey.of("broker-b", "rmq_sys_REVIVE_LOG_eu.prod", "CID_RMQ_SYS_REVIVE_GROUP", 0));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    /** The names of the nodes that start from this build; all others start from the earlier release. */
    private final Set<String> upgraded = ConcurrentHashMap.newKeySet();

    @ParameterizedTest
    @MethodSource("io.tidemark.testkit.Release#all")
    void everyReleaseLeadsFollowsAndSharesItsDataWithThisBuild(Release release) throws Exception {
        LocalCluster cluster = clusters.create(directory, 3, MixedBuilds.launcher(release, directory, upgraded));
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
            load.finishWithoutReadYourWrites();
        }
    }

    @Test
    void clusterOfTheFirstReleaseIsUpgradedRolledBackAndFinalized() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3, MixedBuilds.launcher(FIRST, directory, upgraded));
        cluster.form();
        ClusterNode first = cluster.node("n1");
        try (CheckedLoad load = CheckedLoad.start(cluster, new Random(TestSeed.next(RollingUpgradeTest.class)));
                TidemarkClient client = cluster.client()) {
            client.commit(new Position(PLAIN, 1_000));
            assertThat(upgrade(cluster, ExitCode.FAILED)).contains("the leader's build supports only format level 1");
            assertThatThrownBy(() -> client.history().events(HistoryQuery.ofGroup("billing")))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("upgrade");
            client.operation("old nodes ignore the reason").set(List.of(new Position(OPERATED, 1)));

            restart(cluster, first, true, load);
            cluster.makeLeader(first);
            load.awaitAcknowledged(COMMITS_PER_STEP);
            await().atMost(ClusterNode.PATIENCE)
                    .untilAsserted(() -> assertThatThrownBy(() -> {
                                cluster.makeLeader(first);
                                try (TidemarkConnection leader = first.connect()) {
                                    leader.upgradeCluster();
                                }
                            })
                            .isInstanceOf(RefusedException.class)
                            .hasMessageContainingAll("node=n2 supports only level 1", "node=n3 supports only level 1"));
            for (ClusterNode node : cluster.others(first)) {
                restart(cluster, node, true, load);
            }
            assertExtendedNamesAreRejected(cluster);
            assertHistoryIsRejected(client);
            // The old build reads these entries below.
            client.operation("only in the audit log").set(List.of(new Position(OPERATED, 2)));
            client.operation("only in the audit log").reset(List.of(new Position(OPERATED, 3)));

            // The old build starts on a log and snapshot that the new build wrote, and leads nodes of the new build.
            restart(cluster, first, false, load);
            cluster.makeLeader(first);
            load.awaitAcknowledged(COMMITS_PER_STEP);
            await().atMost(ClusterNode.PATIENCE).untilAsserted(() -> {
                cluster.makeLeader(cluster.node("n2"));
                assertThat(upgrade(cluster, ExitCode.FAILED)).contains("n1 supports only level 1");
            });
            restart(cluster, first, true, load);

            await().atMost(ClusterNode.PATIENCE)
                    .untilAsserted(
                            () -> assertThat(upgrade(cluster, ExitCode.DONE)).contains("is at format level 5"));
            awaitLevel(cluster, 5);
            for (PositionKey key : EXTENDED) {
                client.commit(new Position(key, 7));
            }
            client.operation("after the upgrade").reset(List.of(new Position(OPERATED, 4)));
            client.bookmarks().create("upgraded", Optional.of("operated"), "");
            assertHistoryBeginsAtTheUpgrade(client);
            load.finishWithoutReadYourWrites();
        }
        assertOldBuildIsShutOut(cluster, first);

        cluster.killAll();
        cluster.start();
        awaitLevel(cluster, 5);
        try (TidemarkClient client = cluster.client()) {
            assertThat(client.fetch(PLAIN).offset()).contains(1_000L);
            assertHistoryBeginsAtTheUpgrade(client);
            assertThat(client.bookmarks().list(Optional.empty())).hasSize(1);
            for (PositionKey key : EXTENDED) {
                assertThat(client.fetch(key).offset()).as(key.row()).contains(7L);
            }
        }
    }

    @Test
    void clusterWithOneBootstrapMemberOfTheFirstReleaseStartsAtItsLevel() {
        LocalCluster cluster = clusters.create(directory, 3, MixedBuilds.launcher(FIRST, directory, upgraded));
        upgraded.addAll(List.of("n1", "n2"));
        cluster.form();

        for (String name : upgraded) {
            await().atMost(ClusterNode.PATIENCE)
                    .ignoreException(UnavailableException.class)
                    .until(() -> level(cluster.node(name)) == 1);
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

    private static void assertExtendedNamesAreRejected(LocalCluster cluster) throws TidemarkException {
        awaitLevel(cluster, 1);
        for (ClusterNode node : cluster.nodes()) {
            try (TidemarkConnection connection = node.connect()) {
                for (PositionKey key : EXTENDED) {
                    assertThatThrownBy(() -> connection.commit(new Position(key, 7)))
                            .isInstanceOf(RefusedException.class)
                            .hasMessageContaining("tidemark cluster upgrade --execute");
                    assertThatThrownBy(() -> connection.query(key, Consistency.LINEARIZABLE))
                            .hasMessageContaining("tidemark cluster upgrade --execute");
                }
            }
        }
    }

    private static void assertHistoryIsRejected(TidemarkClient client) {
        List<ThrowingCallable> requests = List.of(
                () -> client.history().events(HistoryQuery.ofGroup("billing")),
                () -> client.history().asOfRevision("billing", 1),
                () -> client.history().operation(1),
                () -> client.history().export(OutputStream.nullOutputStream()),
                () -> client.operation("").restore(1, List.of(), List.of(PLAIN)),
                () -> client.bookmarks().create("early", Optional.empty(), ""),
                () -> client.bookmarks().list(Optional.empty()),
                () -> client.commitIf(List.of(ConditionalOffset.ifForward(new Position(PLAIN, 2_000)))),
                () -> client.claim("billing", "", "me"));
        for (ThrowingCallable request : requests) {
            assertThatThrownBy(request)
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("tidemark cluster upgrade");
        }
    }

    private static void assertHistoryBeginsAtTheUpgrade(TidemarkClient client) throws TidemarkException {
        List<HistoryEvent> events =
                client.history().events(HistoryQuery.ofGroup("operated")).items();

        assertThat(events)
                .extracting(HistoryEvent::kind)
                .containsExactly(HistoryEvent.Kind.BOOKMARK, HistoryEvent.Kind.RESET);
        assertThat(events.get(1).reason()).isEqualTo("after the upgrade");
        assertThat(events.get(1).changes().get(0).before()).contains(3L);
    }

    /** An old build cannot be added, and does not start on the data of the new level. */
    private void assertOldBuildIsShutOut(LocalCluster cluster, ClusterNode member) {
        ClusterNode newcomer = cluster.newcomer(member);
        newcomer.start();
        await().atMost(ClusterNode.PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(() -> {
                            try (TidemarkConnection leader =
                                    cluster.awaitLeader().connect()) {
                                leader.addMember(newcomer.name(), ServerAddress.parse(newcomer.raftAddress()));
                            }
                        })
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("supports format levels up to 1"));
        newcomer.kill();
        cluster.giveUp(newcomer);

        assertThat(member.stop()).isZero();
        upgraded.remove(member.name());
        member.start();
        assertThat(member.awaitExit()).isEqualTo(DATA_REFUSED);
        assertThat(member.output()).contains("format=6");
        upgraded.add(member.name());
    }

    private static void awaitLevel(LocalCluster cluster, int level) {
        for (ClusterNode node : cluster.nodes()) {
            await(node + " is at format level " + level)
                    .atMost(ClusterNode.PATIENCE)
                    .ignoreException(UnavailableException.class)
                    .until(() -> level(node) == level);
        }
    }

    private static int level(ClusterNode node) throws TidemarkException {
        try (TidemarkConnection connection = node.connect()) {
            return connection.formatLevels().orElseThrow().formatLevel();
        }
    }

    /** Runs {@code cluster upgrade --execute} and returns its output. */
    private static String upgrade(LocalCluster cluster, int expectedExitCode) {
        StringWriter output = new StringWriter();
        PrintWriter printer = new PrintWriter(output, true);
        String server = cluster.awaitAllFollow().address().toString();
        int exitCode = TidemarkMain.run(
                new Terminal(printer, printer, false, Map.of()), "cluster", "upgrade", "--execute", "--server", server);
        assertThat(exitCode).as(output.toString()).isEqualTo(expectedExitCode);
        return output.toString();
    }
}
