package io.tidemark.raft.identity;

import static io.tidemark.raft.identity.TestCluster.delete;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.NodeWipedException;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.SnapshotTables;
import io.tidemark.raft.storage.StorageInspection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests nodes that start with missing or corrupt files. */
@Execution(ExecutionMode.CONCURRENT)
class LostStorageTest {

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
    void aWipedVoterDoesNotStartAndNamesTheCommand() throws Exception {
        for (boolean form : new boolean[] {true, false}) {
            cluster.formAnew();
            cluster.wipe("n3");
            TestNode leader = cluster.start("n1", false);
            leader.await();
            leader.lead(List.copyOf(cluster.members.values()), List.of());
            TestNode wiped = cluster.start("n3", form);
            assertThatThrownBy(wiped::await)
                    .as("form=%s", form)
                    .isInstanceOf(NodeWipedException.class)
                    .hasMessageContaining("tidemark member replace n3");
            assertThat(wiped.directory.identityFile()).doesNotExist();
            cluster.stop(leader);
            cluster.stop(wiped);
        }
    }

    @Test
    void aWipedNodeThatIsALearnerOrNoMemberJoinsAndWaits() throws Exception {
        for (boolean learner : new boolean[] {true, false}) {
            String clusterId = cluster.formAnew();
            cluster.wipe("n3");
            TestNode leader = cluster.start("n1", false);
            leader.await();
            List<Endpoint> own = List.of(cluster.address("n3"));
            leader.lead(List.of(cluster.address("n1"), cluster.address("n2")), learner ? own : List.of());
            TestNode wiped = cluster.start("n3", true);
            assertThat(wiped.await().clusterId()).as("learner=%s", learner).isEqualTo(clusterId);
            assertThat(wiped.await().initialVoters()).as("learner=%s", learner).isEmpty();
            cluster.stop(wiped);
            TestNode again = cluster.start("n3", false);
            assertThat(again.await().initialVoters())
                    .as("learner=%s, restarted", learner)
                    .isEmpty();
            cluster.stop(again);
            cluster.stop(leader);
        }
    }

    @Test
    void wipedNodeTrustsOnlyTheLeadersMembership() throws Exception {
        cluster.form();
        cluster.wipe("n3");
        TestNode first = cluster.start("n1", false);
        first.await();
        TestNode wiped = cluster.start("n3", false);
        await().until(() -> Files.exists(wiped.directory.incarnationFile()));
        assertThat(wiped.established).isNotDone();
        first.lead(List.of(cluster.address("n1"), cluster.address("n2")), List.of());
        assertThat(wiped.await().initialVoters()).isEmpty();
    }

    @Test
    void threeWipedNodesDoNotFormACluster() throws Exception {
        cluster.form();
        for (String nodeId : cluster.members.keySet()) {
            cluster.wipe(nodeId);
        }
        for (String nodeId : cluster.members.keySet()) {
            cluster.start(nodeId, false);
        }
        for (TestNode node : cluster.running()) {
            await().until(() -> Files.exists(node.directory.incarnationFile()));
            assertThat(node.established).isNotDone();
            assertThat(node.directory.identityFile()).doesNotExist();
        }
    }

    @Test
    void voterWithoutItsLogCountsAsWiped() throws Exception {
        cluster.form();
        DataDirectory directory = cluster.directory("n2");
        delete(directory.log());
        TestNode leader = cluster.start("n1", false);
        leader.await();
        leader.lead(List.copyOf(cluster.members.values()), List.of());
        TestNode wiped = cluster.start("n2", false);
        assertThatThrownBy(wiped::await)
                .isInstanceOf(NodeWipedException.class)
                .hasMessageContaining(directory.log().toString());
        assertThat(directory.identityFile()).exists();
        assertThat(directory.log()).doesNotExist();
    }

    @Test
    void nodeThatLostItsStorageDoesNotCountInARollCall() throws Exception {
        cluster.form();
        delete(cluster.directory("n2").log());
        flipBit(cluster.directory("n3").raftMetaFile());
        for (String nodeId : List.of("n2", "n3")) {
            TestNode lost = cluster.start(nodeId, false);
            await().until(() -> !lost.troubles.lines().isEmpty());
            assertThat(cluster.rollCall("n1", nodeId)).isEmpty();
        }
    }

    @Test
    void replacedVoterWithoutItsVoteStartsEmptyAndKeepsOldFiles() throws Exception {
        String clusterId = cluster.form();
        DataDirectory directory = cluster.directory("n2");
        final String before = cluster.identity("n2").incarnation();
        Files.delete(directory.raftMetaFile());
        TestNode leader = cluster.start("n1", false);
        leader.await();
        leader.lead(List.of(cluster.address("n1"), cluster.address("n3")), List.of(cluster.address("n2")));
        TestNode replaced = cluster.start("n2", false);
        assertThat(replaced.await()).isEqualTo(new EstablishedIdentity(clusterId, "n2", List.of(), FormatLevel.NEWEST));
        assertThat(cluster.identity("n2").incarnation()).isNotEqualTo(before);
        assertThat(directory.root().resolve("raft.lost-1/meta/log-end")).exists();
        assertThat(directory.root().resolve("identity.lost-1")).exists();
        assertThat(StorageInspection.inspect(directory, new SnapshotTables()))
                .isEqualTo(new StorageInspection.Finding("", false));
    }

    @Test
    void aVoterWithACorruptVoteIsRejectedByName() throws Exception {
        cluster.form();
        DataDirectory directory = cluster.directory("n2");
        flipBit(directory.raftMetaFile());
        TestNode leader = cluster.start("n1", false);
        leader.await();
        leader.lead(List.copyOf(cluster.members.values()), List.of());
        TestNode corrupt = cluster.start("n2", false);
        assertThatThrownBy(corrupt::await)
                .isInstanceOf(DamagedStorageException.class)
                .hasMessageContaining(directory.raftMetaFile().toString())
                .hasMessageContaining("member replace");
        assertThat(directory.root().resolve("raft.lost-1")).doesNotExist();
    }

    @Test
    void replacedVoterWithACorruptIdentityStartsEmpty() throws Exception {
        cluster.form();
        DataDirectory directory = cluster.directory("n2");
        flipBit(directory.identityFile());
        TestNode leader = cluster.start("n1", false);
        leader.await();
        leader.lead(List.of(cluster.address("n1"), cluster.address("n3")), List.of(cluster.address("n2")));
        TestNode replaced = cluster.start("n2", false);
        assertThat(replaced.await().initialVoters()).isEmpty();
        assertThat(directory.root().resolve("raft.lost-1")).exists();
    }

    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 4;
        Files.write(file, bytes);
    }
}
