package io.tidemark.server.cluster;

import static io.tidemark.server.cluster.Commands.addresses;
import static io.tidemark.server.cluster.Commands.run;
import static io.tidemark.server.cluster.Commands.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.MemberChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster is backed up while it serves and while it loses its leader; then it loses its majority, and then
 * everything. All by the commands that docs/operating/backup-and-restore.md names.
 */
@Tag("slow")
class BackupAndRecoveryTest {

    /** As {@code scripts/server} documents it. */
    private static final int DATA_REFUSED = 4;

    /** Enough positions, at about 20 bytes each, for a file of several parts. */
    private static final int ROWS = 20;

    private static final int QUEUES = 5_000;

    private static final PositionKey FIRST = PositionKey.of("", "orders", "billing", 0);
    private static final PositionKey OF_ANOTHER_BROKER = PositionKey.of("broker-b", "orders", "billing", 0);
    private static final PositionKey RESET = PositionKey.of("", "refunds", "billing", 0);
    private static final PositionKey WITHOUT_THE_SURVIVOR = PositionKey.of("", "orders", "late", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void liveClusterIsBackedUpAndRestoredFromANodeAndFromAFile() throws Exception {
        LocalCluster cluster = clusters.create(directory.resolve("cluster"), 3);
        // An election that a busy machine brings about would take the leader's part away from the one that is killed.
        cluster.set("electionTimeoutMillis", "2000");
        ClusterNode survivor = cluster.form();
        List<ClusterNode> lost = cluster.others(survivor);
        Path backup = directory.resolve("backup.json");
        try (LedgerWriter before = LedgerWriter.start("before-the-loss", cluster.nodes())) {
            fill(cluster);
            before.awaitAcknowledged(50);

            // By a follower, which may have applied less than the leader has acknowledged.
            commit(survivor, new Position(FIRST, 4_711));
            run("backup", backup.toString(), "--server", lost.get(0).address().toString());
            LoadedSnapshot loaded = new OffsetSnapshotLoader().load(backup);
            assertThat(loaded.origin().nodeId()).isEqualTo(lost.get(0).name());
            assertThat(loaded.table().<Long>read(view -> view.offset(FIRST))).isEqualTo(4_711);
            assertThat(loaded.table().<Boolean>read(view -> view.held(RESET))).isTrue();

            before.stop();
            for (ClusterNode node : cluster.nodes()) {
                before.requireKept(node);
            }
            requireACopyBreaksOffWhenItsNodeIsKilled(survivor);
            commit(lost.get(0), new Position(WITHOUT_THE_SURVIVOR, 1));
            run("backup", backup.toString(), "--overwrite", "--server", addresses(cluster.nodes()));
            lost.forEach(ClusterNode::kill);

            requireTheLossHasToBeAgreedTo(survivor, lost);
            assertThat(run("recover", "--config", settings(survivor), "--lose-acknowledged-commits", "--execute"))
                    .contains("Bootstrapped cluster");
            survivor.start();
            cluster.awaitFollows(survivor);
            requireTheBootstrapIsInTheAuditLog(survivor, "recover");
            before.requireKept(survivor);
            assertThat(offset(survivor, WITHOUT_THE_SURVIVOR)).isEmpty();
        }
        requireTheOldClusterDoesNotComeBackAndItsNodesCan(cluster, lost.get(0));
        requireTheBackupBootstrapsACluster(cluster, lost.get(1), backup);
    }

    private static void fill(LocalCluster cluster) throws Exception {
        try (TidemarkClient client = client(cluster.nodes())) {
            for (int row = 0; row < ROWS; row++) {
                String topic = "filling-" + row;
                List<Position> positions = IntStream.range(0, QUEUES)
                        .mapToObj(queue ->
                                new Position(PositionKey.of("", topic, "billing", queue), 1_000_000_000L + queue))
                        .toList();
                assertThat(Patience.untilResponse(() -> client.commitAll(positions)))
                        .isPositive();
            }
            Position other = new Position(OF_ANOTHER_BROKER, 5);
            assertThat(Patience.untilResponse(() -> client.commit(other))).isPositive();
            ChangeAnswer reset = Patience.untilResponse(() -> client.reset(List.of(new Position(RESET, 6))));
            assertThat(reset.changed()).isEqualTo(1);
        }
    }

    private static void requireACopyBreaksOffWhenItsNodeIsKilled(ClusterNode leader) {
        try (TidemarkClient client = client(List.of(leader))) {
            assertThatThrownBy(() -> client.copySnapshot(leader.address(), ClusterNode.PATIENCE, part -> {
                        assertThat(part.end()).as("the end of the first part").isLessThan(part.fileBytes());
                        leader.kill();
                    }))
                    .isInstanceOf(UnavailableException.class);
        }
    }

    private static void requireTheLossHasToBeAgreedTo(ClusterNode survivor, List<ClusterNode> lost) {
        assertThat(run("recover", "--config", settings(survivor)))
                .contains(lost.get(0).raftAddress(), lost.get(1).raftAddress(), "will be lost");
        assertThat(run(1, "recover", "--config", settings(survivor), "--execute"))
                .contains("Nothing was changed", "--lose-acknowledged-commits");
        lost.get(0).start();
        lost.get(0).awaitStatus();
        lost.get(0).awaitOutput("belongs to clusterId=");
        assertThat(run(1, "recover", "--config", settings(survivor), "--lose-acknowledged-commits", "--execute"))
                .contains(lost.get(0) + " runs at " + lost.get(0).raftAddress(), "a majority is available");
        lost.get(0).kill();
    }

    private static void requireTheOldClusterDoesNotComeBackAndItsNodesCan(LocalCluster cluster, ClusterNode back)
            throws Exception {
        back.start();
        assertThat(back.awaitExit()).isEqualTo(DATA_REFUSED);
        assertThat(back.output()).contains("foreign cluster", "replaced this node's cluster", "member add");

        back.wipe();
        back.start();
        MemberChanges members = new MemberChanges(cluster);
        members.add(back);
        members.promote(back);
        cluster.awaitAllFollow();
        cluster.awaitEqualReplicas();
    }

    private static void requireTheBackupBootstrapsACluster(LocalCluster cluster, ClusterNode node, Path backup)
            throws Exception {
        String settings = settings(node);
        assertThat(run(1, "restore", backup.toString(), "--config", settings, "--replace", "--execute"))
                .contains("runs at", "offsets import");
        cluster.killAll();
        assertThat(run(1, "restore", backup.toString(), "--config", settings))
                .contains("Nothing was changed", "--replace");
        assertThat(run(1, "restore", backup.toString(), "--config", settings, "--execute"))
                .contains("Nothing was changed", "--replace");
        assertThat(run("restore", backup.toString(), "--config", settings, "--replace", "--execute"))
                .contains("Bootstrapped cluster");
        assertThat(run("restore", backup.toString(), "--config", settings, "--replace", "--execute"))
                .as("once more")
                .contains("already");

        node.start();
        cluster.awaitFollows(node);
        requireTheBootstrapIsInTheAuditLog(node, "restore");
        LoadedSnapshot expected = new OffsetSnapshotLoader().load(backup);
        NodeStatusBody status = node.awaitStatus();
        assertThat(status.tableHash())
                .isEqualTo(HexFormat.of().toHexDigits(expected.summary().hash()));
        assertThat(status.clusterId()).isNotEqualTo(expected.origin().clusterId());
        assertThat(status.members())
                .singleElement()
                .satisfies(member -> assertThat(member.name()).isEqualTo(node.name()));
        assertThat(offset(node, WITHOUT_THE_SURVIVOR)).contains(1L);
        assertThat(offset(node, OF_ANOTHER_BROKER)).contains(5L);
        commit(node, new Position(FIRST, 4_712));
        assertThat(offset(node, FIRST)).contains(4_712L);
    }

    /** The node writes the line at its start; the command does not. */
    private static void requireTheBootstrapIsInTheAuditLog(ClusterNode node, String command) throws IOException {
        String clusterId = node.awaitStatus().clusterId();
        assertThat(Files.readAllLines(node.logs().resolve("audit.log")))
                .filteredOn(line -> line.contains("\"request\":\"" + command + "\""))
                .singleElement()
                .asString()
                .contains("\"user\":\"" + System.getProperty("user.name") + "\"", clusterId);
        assertThat(node.data().resolve("founding")).doesNotExist();
    }

    private static TidemarkClient client(List<ClusterNode> nodes) {
        return TidemarkClient.builder()
                .servers(nodes.stream().map(ClusterNode::address).toArray(ServerAddress[]::new))
                .deadline(ClusterNode.PATIENCE)
                .build();
    }

    private static void commit(ClusterNode node, Position position) throws Exception {
        try (TidemarkClient client = client(List.of(node))) {
            assertThat(Patience.untilResponse(() -> client.commit(position))).isPositive();
        }
    }

    private static Optional<Long> offset(ClusterNode node, PositionKey key) throws Exception {
        try (TidemarkClient client = client(List.of(node))) {
            return client.fetch(key).offset();
        }
    }
}
