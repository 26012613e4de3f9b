package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkConnection;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.MemberChanges;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** TLS on the Raft port: members, forged certificates and unauthenticated clients. */
@Tag("slow")
class RaftTlsTest {

    private static final PositionKey KEY = PositionKey.of("", "orders", "billing", 0);
    private static final String REJECTED = "cannot establish TLS with the node at /127.0.0.1:";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void certifiedNodesFailOverAndRejectUntrustedPeers() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        CertificateAuthority untrusted = CertificateAuthority.create(directory.resolve("untrusted"));
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("tls.server.mode", "permissive");
        cluster.set("tls.http.enable", "true");
        for (ClusterNode node : cluster.nodes()) {
            certify(node, authority);
        }
        ClusterNode first = cluster.form();
        commit(first, 1);

        new PortScanner().requireNothingRevealed(first);

        first.kill();
        ClusterNode second = cluster.awaitAllFollow();
        commit(second, 2);

        certify(first, untrusted);
        first.start();
        second.awaitOutput(REJECTED);
        assertThat(first.awaitStatus().leader()).isEmpty();
        commit(second, 3);
        first.kill();

        certify(first, authority);
        first.start();
        cluster.awaitAllFollow();
        try (TidemarkConnection connection = first.connect()) {
            assertThat(Patience.untilResponse(() -> connection.query(KEY, Consistency.LINEARIZABLE))
                            .offset())
                    .contains(3L);
        }
    }

    @Test
    void removedNodeIsRejectedAndAReturningNodeAdmitsTheNewLeader() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        LocalCluster cluster = clusters.create(directory, List.of("127.0.0.1", "127.0.0.2", "127.0.0.3"));
        for (ClusterNode node : cluster.nodes()) {
            certify(node, authority);
        }
        cluster.form();
        ClusterNode removed = cluster.node("n1");
        ClusterNode staying = cluster.node("n2");
        ClusterNode away = cluster.node("n3");
        ClusterNode fresh = cluster.newcomer(staying, "127.0.0.4");
        certify(fresh, authority);
        fresh.start();
        away.kill();
        MemberChanges changes = new MemberChanges(cluster);
        changes.add(fresh);
        changes.promote(fresh);
        changes.remove(removed);
        cluster.giveUp(removed);
        commit(cluster.awaitAllFollow(), 1);
        staying.awaitOutput("its certificate (CN=n1) matches the host of no known member");

        cluster.makeLeader(fresh);
        away.start();
        cluster.awaitAllFollow();
        commit(away, 2);
        cluster.awaitEqualReplicas();
    }

    @Test
    void reloadedCertificatesCauseNoElection() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("electionTimeoutMillis", "4000");
        for (ClusterNode node : cluster.nodes()) {
            certify(node, authority);
        }
        cluster.form();
        ClusterNode leader = cluster.awaitAllFollow();
        long term = leader.awaitStatus().term();

        for (ClusterNode node : cluster.nodes()) {
            long loads = certificateLoads(node);
            certify(node, authority);
            await(node + " reloads").atMost(ClusterNode.PATIENCE).until(() -> certificateLoads(node) > loads);
            commit(node, 1);
        }

        assertThat(cluster.awaitAllFollow().awaitStatus().term()).isEqualTo(term);
    }

    private static long certificateLoads(ClusterNode node) {
        return node.output()
                .lines()
                .filter(line -> line.contains("to other nodes, valid until"))
                .count();
    }

    private static void certify(ClusterNode node, CertificateAuthority authority) throws Exception {
        TlsFiles files = authority.issue(node.name(), "IP:" + node.address().host());
        for (String port : List.of("server", "http", "raft")) {
            node.set("tls." + port + ".certPath", files.own().certificate().toString());
            node.set("tls." + port + ".keyPath", files.own().key().toString());
        }
        node.set("tls.raft.enable", "true");
        node.set("tls.raft.trustCertPath", authority.certificate().toString());
    }

    private static void commit(ClusterNode node, long offset) throws Exception {
        try (TidemarkConnection connection = node.connect()) {
            long unused = Patience.untilResponse(() -> connection.commit(new Position(KEY, offset)));
        }
    }
}
