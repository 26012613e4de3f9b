package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static io.tidemark.client.ScriptedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The address of {@code n1} is silent, or the lookup of its name hangs. */
@Timeout(15) // shorter than any wait for n1 that must not happen
class VanishedNodeTest {

    @RegisterExtension
    private final ScriptedCluster cluster = new ScriptedCluster();

    private final ScriptedMember n1 = cluster.n1;
    private final ScriptedMember n2 = cluster.n2;
    private final ServerAddress named = new ServerAddress("tm1", n1.address().port());
    private final CompletableFuture<InetAddress> record = new CompletableFuture<>();
    private final AtomicInteger lookups = new AtomicInteger();
    private final HostNames names = new HostNames(host -> {
        lookups.incrementAndGet();
        return record.join();
    });

    @AfterEach
    void endLookups() {
        record.complete(InetAddress.getLoopbackAddress());
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void survivorThatFailedOnceIsAskedAgain(boolean byName, boolean listedFirst) throws Exception {
        n1.vanishes();
        ServerAddress gone = byName ? named : n1.address();
        AtomicInteger requests = new AtomicInteger();
        n2.does((request, peer) -> {
            if (requests.getAndIncrement() == 0) {
                peer.disconnect();
            } else {
                n2.commit(request, peer);
            }
        });
        TidemarkClientBuilder builder = listedFirst ? client(gone, n2.address()) : client(n2.address(), gone);
        try (TidemarkClient client =
                builder.resendUnknown(true).settleTime(Duration.ZERO).build(names)) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void statusDoesNotWaitForTheConnectTimeout(boolean byName) throws Exception {
        n1.vanishes();
        n2.leads();
        try (TidemarkClient client =
                client(byName ? named : n1.address(), n2.address()).build(names)) {
            ClusterStatus status = client.clusterStatus();

            assertThat(status.leader()).isPresent();
            assertThat(status.nodes().get(0).failure()).contains(byName ? "(name lookup timed out" : "(timed out");
        }
    }

    @Test
    void statusWaitsForTheLeaderThatMostMembersName() throws Exception {
        try (ScriptedMember n3 = new ScriptedMember("n3");
                TidemarkClient client =
                        client(named, n2.address(), n3.address()).build(names)) {
            n2.followsAt("n1", named);
            n3.followsAt("n1", named);
            // Longer than a tenth of the deadline.
            CompletableFuture<InetAddress> unused =
                    record.completeOnTimeout(InetAddress.getLoopbackAddress(), 3, TimeUnit.SECONDS);

            assertThat(client.clusterStatus().leader()).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 50_000})
    void hangingLookupIsReportedWhicheverTimeoutEndsFirst(int connectMillis) {
        Duration deadline = Duration.ofMillis(500);
        try (TidemarkClient client = client(named)
                .connectTimeout(Duration.ofMillis(connectMillis))
                .deadline(deadline)
                .build(names)) {
            String expected = "cannot connect to " + named + " (name lookup timed out";
            assertThatThrownBy(() -> client.writeSnapshot(named, deadline)).hasMessageContaining(expected);
            assertThatThrownBy(() -> client.commit(at(0, 1)))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining(expected)
                    .hasMessageNotContaining("a node runs there");
        }
    }

    @Test
    void timeoutOfTheSystemResolverIsNotAnUnknownHost() throws Exception {
        try (TidemarkClient client = client(named).build(new HostNames(host -> {
            throw new UnknownHostException(host + ": Temporary failure in name resolution");
        }))) {
            assertThat(client.clusterStatus().nodes().get(0).failure()).contains("(name lookup timed out");
        }
    }

    @Test
    void hangingLookupTakesOneThreadAndItsNodeIsUsedAfterwards() throws Exception {
        try (TidemarkClient client =
                client(named).connectTimeout(Duration.ofMillis(200)).build(names)) {
            for (int i = 0; i < 3; i++) {
                assertThat(client.clusterStatus().leader()).isEmpty();
            }
            await().untilAsserted(() -> assertThat(lookups).hasValue(1));

            endLookups();

            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
    }

    @Test
    void nodeThatReturnsAtANewAddressIsUsed() throws Exception {
        HostNames moving = new HostNames(host ->
                InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) (lookups.getAndIncrement() == 0 ? 2 : 1)}));
        try (TidemarkClient client =
                client(named).connectTimeout(Duration.ofSeconds(1)).build(moving)) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
    }

    private static TidemarkClientBuilder client(ServerAddress... servers) {
        return TidemarkClient.builder()
                .servers(servers)
                .deadline(Duration.ofSeconds(16))
                .connectTimeout(LONG);
    }
}
