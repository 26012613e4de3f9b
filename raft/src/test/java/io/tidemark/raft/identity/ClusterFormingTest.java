package io.tidemark.raft.identity;

import static io.tidemark.raft.identity.TestCluster.delete;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.storage.ChecksummedFile;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.NewStorage;
import io.tidemark.raft.storage.SnapshotTables;
import io.tidemark.raft.storage.StorageInspection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

@Execution(ExecutionMode.CONCURRENT)
class ClusterFormingTest {

    @TempDir
    Path temporary;

    private TestCluster cluster;

    @BeforeEach
    void chooseAddresses() throws IOException {
        cluster = new TestCluster(temporary);
    }

    @AfterEach
    void stopAll() {
        cluster.close();
    }

    @Test
    void threeNodesBootstrapOneClusterEvenIfOneIsLate() throws Exception {
        TestNode first = cluster.start("n1", true);
        TestNode third = cluster.start("n3", true);
        assertThat(first.directory.identityFile()).doesNotExist();
        TestNode second = cluster.start("n2", true);

        String clusterId = first.await().clusterId();
        for (TestNode node : List.of(first, second, third)) {
            assertThat(node.await().clusterId()).isEqualTo(clusterId);
            assertThat(node.await().initialVoters()).containsExactlyElementsOf(cluster.members.values());
            assertThat(node.directory.incarnationFile()).doesNotExist();
        }
    }

    @Test
    void aFormedClusterStartsAgainWithoutForm() throws Exception {
        String clusterId = cluster.form();
        for (String nodeId : cluster.members.keySet()) {
            cluster.start(nodeId, false);
        }
        for (TestNode node : cluster.running()) {
            assertThat(node.await().clusterId()).isEqualTo(clusterId);
            assertThat(node.await().initialVoters()).hasSize(3);
            assertThat(node.await().initialFormatLevel()).isEqualTo(FormatLevel.NEWEST);
        }
    }

    @Test
    void bootstrapWaitsForAllNodes() throws Exception {
        TestNode first = cluster.start("n1", true);
        TestNode second = cluster.start("n2", true);
        // A node that was started without --form is not a bootstrap member.
        TestNode third = cluster.start("n3", false);
        await().until(() -> Files.exists(third.directory.incarnationFile()));
        assertThat(first.established).isNotDone();
        cluster.stop(third);
        assertThat(first.established).isNotDone();
        cluster.start("n3", true);
        assertThat(first.await().clusterId()).isEqualTo(second.await().clusterId());
    }

    @Test
    void anEmptyNodeWithoutFormNamesThatOption() throws Exception {
        TestNode node = cluster.start("n1", false);

        await().untilAsserted(() ->
                assertThat(node.troubles.lines()).singleElement().asString().contains("--form"));
    }

    @Test
    void differingMembersAreNamed() throws Exception {
        TestNode first = cluster.start("n1", true);
        SortedMap<String, Endpoint> other = new TreeMap<>(cluster.members);
        other.remove("n3");
        TestNode second = cluster.start("n2", other, true);
        await().untilAsserted(() -> assertThat(first.troubles.lines())
                .singleElement()
                .asString()
                .contains("the members in the settings differ", "nodeId=n2", "n3=" + cluster.members.get("n3")));
        await().untilAsserted(() -> assertThat(second.troubles.lines()).isNotEmpty());
        assertThat(first.established).isNotDone();
        assertThat(second.established).isNotDone();
    }

    @Test
    void waitingForOthersCanBeCancelled() throws Exception {
        TestNode first = cluster.start("n1", true);
        await().until(() -> Files.exists(first.directory.incarnationFile()));
        first.close();
        assertThatThrownBy(first::await).isInstanceOf(StartCancelledException.class);
        assertThat(first.directory.identityFile()).doesNotExist();
    }

    @Test
    void firstStartResumesAfterWritingItsIncarnation() throws Exception {
        String incarnation = incarnation("n2");
        cluster.form();
        assertThat(cluster.identity("n2").incarnation()).isEqualTo(incarnation);
        assertThat(cluster.identity("n1").bootstrapMembers())
                .containsEntry("n2", new BootstrapMember(incarnation, cluster.address("n2")));
    }

    @Test
    void firstStartResumesBetweenStorageAndIdentity() throws Exception {
        DataDirectory directory = cluster.directory("n2");
        String incarnation = incarnation("n2");
        NewStorage.create(directory);
        cluster.form();
        assertThat(cluster.identity("n2").incarnation()).isEqualTo(incarnation);
    }

    @Test
    void firstStartResumesWithHalfCreatedStorage() throws Exception {
        DataDirectory directory = cluster.directory("n2");
        NewStorage.create(directory);
        delete(directory.log());
        cluster.form();
        assertThat(StorageInspection.inspect(cluster.directory("n2"), new SnapshotTables())
                        .complete())
                .isTrue();
    }

    @Test
    void firstStartResumesBeforeItsLogHasAFirstIndex() throws Exception {
        DataDirectory directory = cluster.directory("n1");
        NewStorage.create(directory);
        delete(directory.log());
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB log = RocksDB.open(options, directory.log().toString())) {
            assertThat(log.getLatestSequenceNumber()).isZero();
        }
        cluster.form();
        assertThat(StorageInspection.inspect(directory, new SnapshotTables()).complete())
                .isTrue();
    }

    @Test
    void nodeThatMissedTheBootstrapOutcomeAdoptsIt() throws Exception {
        for (boolean form : new boolean[] {true, false}) {
            cluster.formAnew();
            // As if n2 had stopped after it responded to hellos, and before it recorded the identity.
            StoredIdentity recorded = cluster.identity("n2");
            cluster.wipe("n2");
            Files.createDirectories(cluster.directory("n2").root());
            new ChecksummedFile(cluster.directory("n2").incarnationFile(), "incarnation")
                    .write(Map.of("incarnation", recorded.incarnation()));

            TestNode leader = cluster.start("n1", false);
            leader.await();
            leader.lead(List.copyOf(cluster.members.values()), List.of());
            TestNode second = cluster.start("n2", form);
            assertThat(second.await().clusterId()).as("form=%s", form).isEqualTo(recorded.clusterId());
            assertThat(second.await().initialVoters()).as("form=%s", form).hasSize(3);
            cluster.stop(leader);
            cluster.stop(second);
        }
    }

    /** Makes a node's directory as the first step of its first start does. */
    private String incarnation(String nodeId) throws Exception {
        Files.createDirectories(cluster.directory(nodeId).root());
        return new IncarnationFile(cluster.directory(nodeId)).readOrCreate();
    }
}
