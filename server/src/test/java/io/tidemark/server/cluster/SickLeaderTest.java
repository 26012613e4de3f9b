package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.client.NoSpaceException;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader that must reject writes for a cause of its own. F12 fills real disks, and checks the time of the transfer. */
@Tag("slow")
class SickLeaderTest {

    private static final long RESERVE_BYTES_MAX = 1L << 40;

    /** Many times as long as a leader takes to transfer leadership. */
    private static final Duration QUIET = Duration.ofSeconds(4);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private LocalCluster cluster;
    private ClusterNode sick;

    @BeforeEach
    void create() {
        cluster = clusters.create(directory, 3);
        // No election that a busy machine causes may pass for a transfer.
        cluster.set("electionTimeoutMillis", "3000");
        sick = cluster.node("n1");
    }

    @Test
    void aNodeWithAFullDiskGivesTheLeadToTheOnlyHealthyVoter() throws Exception {
        fillDisks(List.of(sick, cluster.node("n2")));
        cluster.form();
        ClusterNode healthy = cluster.node("n3");
        awaitLeads(healthy);
        long term = healthy.awaitStatus().term();

        try (TidemarkConnection connection = healthy.connect()) {
            connection.transferLeadership(Optional.of(sick.name()));
        }

        awaitLeads(healthy);
        assertThat(healthy.awaitStatus().term()).isEqualTo(term + 2);
        commit(sick, 0, 1);
    }

    @Test
    void ifAllDisksAreFullTheLeaderStaysAndIsNamed() {
        fillDisks(cluster.nodes());
        cluster.form();
        ClusterNode leader = cluster.awaitAllFollow();

        assertStays(leader);
        assertThatThrownBy(() -> commit(cluster.others(leader).get(0), 0, 1))
                .isInstanceOf(NoSpaceException.class)
                .hasMessageContaining("on the leader " + leader.name() + ", the log's disk has less than");
        assertThat(Commands.run(3, "cluster", "status", "--server", Commands.addresses(cluster.nodes())))
                .contains("nothing can be committed");
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "1000, 900"})
    void aLeaderAtALowerPositionLimitHandsOverOnceItHasRejectedAWrite(String positionsMax, String reserved)
            throws Exception {
        sick.set("positionsMax", positionsMax);
        sick.set("positionsReserved", reserved);
        formWithSickLeader();

        commit(sick, 0, 100);
        awaitSteadyVoters();
        commit(sick, 0, 100);
        assertStays(sick);

        assertThatThrownBy(() -> commit(sick, 100, 1)).isInstanceOf(NoSpaceException.class);

        commit(awaitOtherLeader(), 100, 1);
    }

    @Test
    void aLeaderThatRejectsABatchBelowItsLimitHandsOver() throws Exception {
        sick.set("positionsMax", "100");
        formWithSickLeader();

        assertThatThrownBy(() -> commit(sick, 0, 101)).isInstanceOf(NoSpaceException.class);

        commit(awaitOtherLeader(), 0, 101);
    }

    @Test
    void ifAllTablesAreFullTheLeaderStays() throws Exception {
        cluster.set("positionsMax", "100");
        formWithSickLeader();

        commit(sick, 0, 100);
        awaitSteadyVoters();
        assertThatThrownBy(() -> commit(sick, 100, 1)).isInstanceOf(NoSpaceException.class);

        assertStays(sick);
        Patience.awaitWarning(sick, "positionsMax=100");
    }

    @Test
    void aLeaderWithASmallerHeapHandsOver() throws Exception {
        sick.heap("96m");
        formWithSickLeader();

        fillUntilWarned();

        commit(awaitOtherLeader(), 1_000_000, 1);
    }

    @Test
    void aLeaderStaysIfTheTableWouldOutgrowTheHeapOfAMajority() throws Exception {
        sick.heap("96m");
        cluster.node("n2").heap("96m");
        formWithSickLeader();

        awaitSteadyVoters();
        fillUntilWarned();

        assertStays(sick);
    }

    /** Sets a reserve above the free space, which needs no root. */
    private void fillDisks(List<ClusterNode> nodes) {
        assumeTrue(directory.toFile().getUsableSpace() < RESERVE_BYTES_MAX, "more than the highest reserve is free");
        nodes.forEach(node -> node.set("logFreeBytesMin", Long.toString(RESERVE_BYTES_MAX)));
    }

    private void formWithSickLeader() {
        cluster.form();
        cluster.makeLeader(sick);
    }

    private void fillUntilWarned() throws TidemarkException {
        try {
            for (int first = 0; first < 1_000_000; first += 2_000) {
                commit(sick, first, 2_000);
            }
        } catch (NoSpaceException e) {
            assertThat(e).hasMessageContaining("TIDEMARK_HEAP");
        }
        Patience.awaitWarning(sick, "heap limit");
    }

    private void awaitLeads(ClusterNode node) {
        await(node + " leads").atMost(Duration.ofSeconds(30)).until(() -> cluster.awaitAllFollow() == node);
    }

    private ClusterNode awaitOtherLeader() {
        return await("another node leads")
                .atMost(Duration.ofSeconds(30))
                .until(cluster::awaitAllFollow, leader -> leader != sick);
    }

    /** A voter that has just started is no successor, whatever its limits are. */
    private void awaitSteadyVoters() {
        assertStays(sick, Duration.ofSeconds(10));
    }

    private void assertStays(ClusterNode leader) {
        assertStays(leader, QUIET);
    }

    private void assertStays(ClusterNode leader, Duration time) {
        long term = leader.awaitStatus().term();
        await(leader + " keeps the lead")
                .during(time)
                .atMost(time.multipliedBy(3))
                .until(() -> cluster.awaitAllFollow() == leader
                        && leader.awaitStatus().term() == term);
    }

    /** Commits to new positions, each in a large row of its own. */
    private static void commit(ClusterNode node, int first, int count) throws TidemarkException {
        List<Position> positions = IntStream.range(first, first + count)
                .mapToObj(topic -> new Position(PositionKey.of("", "t".repeat(100) + topic, "g".repeat(100), 0), 1))
                .toList();
        try (TidemarkConnection connection = node.connect()) {
            Patience.untilResponse(() -> connection.commit(positions));
        }
    }
}
