package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.ScriptLauncher;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RealNodeTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {MockNode.HOST, "::1"})
    void sendsEveryRequestWithMutualTlsAndAnAccount(String host) throws IOException {
        assumeTrue(FreePorts.isLocal(host), "this machine lacks the address " + host);
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("ca"));
        IdentityFiles own = authority.issue("broker").own();
        Path secret = Files.writeString(directory.resolve("secret"), "not-the-secret-key\n");
        try (LocalCluster cluster = startNode(host, authority);
                Tidemark tidemark = connect(
                        cluster.nodes().get(0).address().toString(),
                        "tidemarkTlsTrust=" + authority.certificate(),
                        "tidemarkTlsCertificate=" + own.certificate(),
                        "tidemarkTlsKey=" + own.key(),
                        "tidemarkAccount=brokers",
                        "tidemarkSecretKeyFile=" + secret)) {
            await().atMost(ClusterNode.PATIENCE)
                    .untilAsserted(() -> assertThatExceptionOfType(RejectedException.class)
                            .isThrownBy(tidemark::describeClaim)
                            .matches(e -> e.errorKind.equals("NO_PERMISSION")));
            Files.writeString(secret, "secret-key-of-the-brokers\n");
            await().atMost(ClusterNode.PATIENCE)
                    .ignoreExceptionsMatching(RealNodeTest::isStarting)
                    .until(() -> tidemark.describeClaim().token == 0);

            tidemark.claim(0, 3, "127.0.0.1:10911", 42, false);
            long token = tidemark.describeClaim().token;
            FeedPage start = tidemark.follow(FeedPage.NO_REVISION, 10_000);
            assertThat(start.relist).isTrue();
            Write write = new Write(
                    token,
                    1,
                    token,
                    500,
                    7,
                    0,
                    "1 log=a:b,",
                    List.of(row("orders@billing", 10), row("a b@c", 1)),
                    false);

            assertThat(tidemark.write(new Write.Awaited(write)))
                    .extracting(rejection -> rejection.row)
                    .containsExactly("a b@c");
            assertThat(tidemark.isLastWriteConfirmed()).isTrue();
            tidemark.note("other-log", "the cause", false);
            assertThat(tidemark.describeClaim().lineage).isEqualTo("1 log=a:b,");
            assertThat(tidemark.list("").rows).containsExactly(row("orders@billing", 10));
            FeedPage fed = tidemark.follow(start.revision, 10_000);
            assertThat(fed.claim.lineage).isEqualTo("1 log=a:b,");
            assertThat(fed.rows).containsExactly(new Row("orders@billing", true, new int[] {0}, new long[] {10}));
            assertThat(tidemark.advance(token, 1, List.of(row("orders@billing", 20))))
                    .isEmpty();
            assertThat(tidemark.row("orders@billing").rows).containsExactly(row("orders@billing", 20));
            assertThat(tidemark.watch(token, 1_000).rows).containsExactly(row("orders@billing", 20));
            assertThatExceptionOfType(RejectedException.class)
                    .isThrownBy(() -> tidemark.write(write))
                    .matches(RejectedException::isFenced);
            Write crossing = new Write(token, 2, token, 500, 8, 0, "", List.of(row("orders@billing", 30)), false);
            tidemark.write(new Write.Awaited(crossing));
            assertThat(tidemark.isLastWriteConfirmed())
                    .as("it has crossed the advance")
                    .isFalse();
            assertThat(tidemark.row("orders@billing").rows).containsExactly(row("orders@billing", 20));
        }
    }

    private Tidemark connect(String server, String... conf) {
        PluginSettings settings = MockNode.settings(server, conf);
        ClusterGuard guard = new ClusterGuard(
                settings, "broker-a", owner -> false, directory.resolve("choice"), System.err::println);
        return new ClusterConnection(settings, "broker-a", guard);
    }

    /** A new cluster responds with REFUSED until it has set its format level. */
    private static boolean isStarting(Throwable failure) {
        return failure instanceof RejectedException rejected
                && List.of("UNAVAILABLE", "REFUSED").contains(rejected.errorKind);
    }

    private LocalCluster startNode(String host, CertificateAuthority authority) throws IOException {
        IdentityFiles own = authority.issue("node", "IP:" + host).own();
        Path accounts = Files.writeString(
                directory.resolve("accounts.conf"),
                "brokers.secretKey=secret-key-of-the-brokers\nbrokers.brokers=broker-*\n");
        LocalCluster cluster = new LocalCluster(
                directory.resolve("cluster"),
                List.of(host),
                new ScriptLauncher(Path.of(".."), "256m", List.of("-XX:TieredStopAtLevel=1")));
        cluster.set("accountsPath", accounts.toString());
        cluster.set("tls.server.mode", "enforcing");
        cluster.set("tls.server.certPath", own.certificate().toString());
        cluster.set("tls.server.keyPath", own.key().toString());
        cluster.set("tls.server.need.client.auth", "require");
        cluster.set("tls.server.trustCertPath", authority.certificate().toString());
        cluster.nodes().get(0).startForming();
        return cluster;
    }

    private static Row row(String key, long offset) {
        return new Row(key, false, new int[] {0}, new long[] {offset});
    }
}
