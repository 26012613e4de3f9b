package io.tidemark.server.cluster;

import static io.tidemark.server.cluster.Commands.addresses;
import static io.tidemark.server.cluster.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.server.http.HttpTestClient;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster whose client, HTTP and Raft ports all have IPv6 addresses, with TLS between the nodes. */
@Tag("slow")
class Ipv6ClusterTest {

    private static final String HOST = "::1";
    private static final PositionKey KEY = PositionKey.of("", "orders", "billing", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void clientAndCommandLineFindTheClusterThroughOneFollower() throws Exception {
        assumeTrue(FreePorts.isLocal(HOST), "this machine has no IPv6 loopback address");
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        IdentityFiles identity = authority.issue("nodes", "IP:" + HOST).own();
        LocalCluster cluster = clusters.create(directory, Collections.nCopies(2, HOST));
        cluster.set("electionTimeoutMillis", "3000");
        cluster.set("tls.raft.enable", "true");
        cluster.set("tls.raft.certPath", identity.certificate().toString());
        cluster.set("tls.raft.keyPath", identity.key().toString());
        cluster.set("tls.raft.trustCertPath", authority.certificate().toString());
        ClusterNode leader = cluster.form();
        ClusterNode follower = cluster.others(leader).get(0);
        String server = follower.address().toString();

        try (TidemarkClient client = TidemarkClient.builder().servers(server).build()) {
            long unused = Patience.untilResponse(() -> client.commit(new Position(KEY, 4_711)));
        }
        assertThat(run("groups", "describe", "billing", "--server", server)).containsPattern("4,?711");
        assertThat(run("cluster", "status", "--output=wide", "--server", server))
                .contains(addresses(cluster.nodes()).split(",", -1));
        HttpTestClient http = new HttpTestClient(new InetSocketAddress(
                follower.httpAddress().host(), follower.httpAddress().port()));
        assertThat(http.get("/api/v1/cluster").body()).contains(leader.raftAddress());
    }
}
