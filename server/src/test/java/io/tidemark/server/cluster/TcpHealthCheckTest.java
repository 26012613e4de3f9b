package io.tidemark.server.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.ServerAddress;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A load balancer's check connects, sends nothing, and closes or resets the connection. */
@Tag("slow")
class TcpHealthCheckTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noPortLogsIt(boolean tls) throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        if (tls) {
            secure(cluster);
        }
        ClusterNode node = cluster.form();
        int before = node.output().length();

        for (ServerAddress port :
                List.of(node.address(), node.httpAddress(), ServerAddress.parse(node.raftAddress()))) {
            for (int i = 0; i < 12; i++) {
                check(port, i % 2 == 0, i % 3 * 20L);
            }
        }
        // The node writes its rate-limited warnings once a second.
        Thread.sleep(2_500);

        assertThat(node.output().substring(before)).doesNotContain("WARN", "ERROR", "remote=", "TLS");
        if (tls) {
            try (Socket plain =
                    new Socket(node.httpAddress().host(), node.httpAddress().port())) {
                plain.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
                node.awaitOutput("TLS handshake failed");
            }
        }
    }

    private static void check(ServerAddress port, boolean resets, long openMillis)
            throws IOException, InterruptedException {
        try (Socket socket = new Socket(port.host(), port.port())) {
            socket.setSoLinger(resets, 0);
            Thread.sleep(openMillis);
        }
    }

    private void secure(LocalCluster cluster) throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        IdentityFiles own = authority.issue("n1", "IP:127.0.0.1").own();
        for (String port : List.of("server", "http", "raft")) {
            cluster.set("tls." + port + ".certPath", own.certificate().toString());
            cluster.set("tls." + port + ".keyPath", own.key().toString());
        }
        cluster.set("tls.server.mode", "permissive");
        cluster.set("tls.http.enable", "true");
        cluster.set("tls.raft.enable", "true");
        cluster.set("tls.raft.trustCertPath", authority.certificate().toString());
    }
}
