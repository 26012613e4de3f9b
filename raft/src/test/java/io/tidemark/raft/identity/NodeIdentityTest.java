package io.tidemark.raft.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.rpc.Ports;
import io.tidemark.raft.start.ForeignClusterException;
import io.tidemark.raft.start.WrongNodeException;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.LastTable;
import io.tidemark.testkit.cluster.EndedProgram;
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

@Execution(ExecutionMode.CONCURRENT)
class NodeIdentityTest {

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
    void lateNodeFindsTheLeaderThroughItsOnlyConfiguredPeer() throws Exception {
        String clusterId = cluster.form();
        TestNode leader = cluster.start("n1", false);
        leader.await();
        leader.lead(List.copyOf(cluster.members.values()), List.of());
        TestNode follower = cluster.start("n2", false);
        follower.await();
        follower.follow(List.of(cluster.address("n1"), cluster.address("n2")));
        Endpoint own = Ports.free(1).get(0);
        SortedMap<String, Endpoint> known = new TreeMap<>(Map.of("n4", own, "n2", cluster.address("n2")));
        TestNode later = cluster.start("n4", known, false);

        assertThat(later.await().clusterId()).isEqualTo(clusterId);
        assertThat(later.await().initialVoters()).isEmpty();
        assertThat(later.standing(List.of())).contains(Standing.NO_MEMBER);
        leader.lead(List.copyOf(cluster.members.values()), List.of(own));
        assertThat(later.standing(List.of())).contains(Standing.LEARNER);
        leader.lead(List.of(own), List.of());
        assertThat(later.standing(List.of())).contains(Standing.VOTER);
    }

    @Test
    void nodeWhosePeersAreGoneFindsTheLeaderAmongKnownMembers() throws Exception {
        cluster.form();
        TestNode removed = cluster.start("n3", false);
        removed.await();
        Endpoint elsewhere = Ports.free(1).get(0);
        SortedMap<String, Endpoint> others = new TreeMap<>(Map.of("n3", cluster.address("n3"), "n4", elsewhere));
        TestNode leader = cluster.start("n4", others, false);
        removed.lead(List.of(cluster.address("n3")), List.of());
        leader.await();
        removed.follow(List.of());
        leader.lead(List.of(elsewhere), List.of());

        assertThat(removed.standing(List.of())).isEmpty();
        assertThat(removed.standing(List.of(elsewhere))).contains(Standing.NO_MEMBER);
    }

    @Test
    void aDirectoryOfAnotherClusterIsRejected() throws Exception {
        String first = cluster.form();
        final Path foreign = temporary.resolve("foreign");
        Files.move(cluster.directory("n3").root(), foreign);
        String second = cluster.formAnew();
        cluster.wipe("n3");
        Files.move(foreign, cluster.directory("n3").root());
        cluster.start("n1", false).await();
        cluster.start("n2", false).await();
        TestNode node = cluster.start("n3", false);
        assertThatThrownBy(node::await)
                .isInstanceOf(ForeignClusterException.class)
                .hasMessageContaining(first)
                .hasMessageContaining(second);
    }

    @Test
    void aDirectoryOfAnotherNodeIsRejected() throws Exception {
        cluster.form();
        cluster.wipe("n2");
        Files.move(cluster.directory("n3").root(), cluster.directory("n2").root());
        TestNode wrong = cluster.start("n2", false);
        assertThatThrownBy(wrong::await)
                .isInstanceOf(WrongNodeException.class)
                .hasMessageContaining("nodeId=n3")
                .hasMessageContaining("nodeId=n2");
    }

    @Test
    void replacedClusterCannotRestart() throws Exception {
        String old = cluster.form();
        String bootstrapped = bootstrap("n1");
        assertThat(bootstrapped).isNotEqualTo(old);
        TestNode survivor = cluster.start("n1", false);
        assertThat(survivor.await())
                .isEqualTo(new EstablishedIdentity(
                        bootstrapped, "n1", List.of(cluster.address("n1")), FormatLevel.OLDEST));
        // They agree with each other, and have a majority of their cluster.
        TestNode second = cluster.start("n2", false);
        TestNode third = cluster.start("n3", false);
        for (TestNode back : List.of(second, third)) {
            assertThatThrownBy(back::await)
                    .isInstanceOf(ForeignClusterException.class)
                    .hasMessageContainingAll(old, bootstrapped, "replaced this node's cluster", "member add");
            cluster.stop(back);
        }

        // A node that joined the new cluster reports that too.
        survivor.lead(List.of(cluster.address("n1")), List.of());
        cluster.wipe("n2");
        TestNode joined = cluster.start("n2", false);
        assertThat(joined.await().clusterId()).isEqualTo(bootstrapped);
        cluster.stop(survivor);
        assertThatThrownBy(cluster.start("n3", false)::await).isInstanceOf(ForeignClusterException.class);
    }

    @Test
    void nodeReportsItsClusterWhileLoadingItsData() throws Exception {
        String old = cluster.form();
        String bootstrapped = bootstrap("n1");
        Path vote = cluster.directory("n1").raftMetaFile();
        byte[] content = Files.readAllBytes(vote);
        Files.delete(vote);
        // A read of a pipe blocks until it is written.
        EndedProgram.of(List.of("mkfifo", vote.toString())).requireSuccess();
        TestNode reading = cluster.start("n1", false);

        await().untilAsserted(() -> assertThat(cluster.rollCall("n3", "n1"))
                .extracting(RollCall.Present::clusterId)
                .containsExactly(bootstrapped));
        assertThatThrownBy(cluster.start("n2", false)::await)
                .isInstanceOf(ForeignClusterException.class)
                .hasMessageContainingAll(old, bootstrapped, "replaced this node's cluster");

        assertThat(reading.established).isNotDone();
        Files.write(vote, content);
        assertThat(reading.await().clusterId()).isEqualTo(bootstrapped);
    }

    @Test
    void oldClusterBlocksItsReplacementOnlyWhileItHasALeader() throws Exception {
        String old = cluster.form();
        String bootstrapped = bootstrap("n1");
        TestNode left = cluster.start("n2", false);
        left.await();
        TestNode survivor = cluster.start("n1", false);
        assertThat(survivor.await().clusterId()).isEqualTo(bootstrapped);
        cluster.stop(survivor);

        left.lead(List.copyOf(cluster.members.values()), List.of());
        assertThatThrownBy(cluster.start("n1", false)::await)
                .isInstanceOf(ForeignClusterException.class)
                .hasMessageContainingAll(old, bootstrapped, "is its leader", "Decide which");
    }

    /** Has a stopped node found a cluster with what it has. */
    private String bootstrap(String nodeId) throws Exception {
        DataDirectory directory = cluster.directory(nodeId);
        OfflineBootstrapper bootstrapper =
                new OfflineBootstrapper(new IdentitySettings(nodeId, cluster.members, false), directory);
        return bootstrapper.bootstrap(
                LastTable.read(directory, FormatLevel.OLDEST),
                bootstrapper.presentCluster().orElseThrow(),
                "recover",
                "");
    }
}
