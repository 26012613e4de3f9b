package io.tidemark.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.BusyException;
import io.tidemark.client.Credentials;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.NoSpaceException;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkClientBuilder;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.settings.LimitSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tidemark's own clients against a listener that asks for accounts. */
@Timeout(60)
class AccountsClientTest {

    /** Longer than the test may take, because a rejected client must fail at once and not at its deadline. */
    private static final Duration LONG = Duration.ofMinutes(10);

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";
    private static final Position OWN = new Position(PositionKey.of("", "orders", "billing", 0), 42);
    private static final Position FOREIGN = new Position(PositionKey.of("", "orders", "payroll", 0), 42);

    @TempDir
    Path directory;

    @AutoClose
    ServedStore served;

    ServerAddress address;

    @BeforeEach
    void start() throws Exception {
        Path accounts = Files.writeString(
                directory.resolve("accounts.conf"), "billing.secretKey=" + SECRET + "\nbilling.*@billing=COMMIT");
        served = new ServedStore(ServedStore.defaults(), AccessControl.by(accounts, new Troubles()));
        address = new ServerAddress("127.0.0.1", served.listener.address().getPort());
    }

    private TidemarkClientBuilder client() {
        return TidemarkClient.builder().servers(address).deadline(LONG);
    }

    @Test
    void accountIsLimitedToItsPermissionsAndErrorsNameTheMissingOne() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), SECRET + "\n");
        try (TidemarkClient billing =
                client().credentials(Credentials.read("billing", secret)).build()) {
            billing.commit(OWN);
            assertThat(billing.fetch(OWN.key(), ReadOptions.linearizable().takingOver())
                            .offset())
                    .contains(42L);
            assertThat(billing.describeGroup("billing").positions()).hasSize(1);

            assertThatThrownBy(() -> billing.commitAll(List.of(OWN, FOREIGN)))
                    .isInstanceOf(NoPermissionException.class)
                    .hasMessageContaining("account=billing lacks the permission COMMIT for orders@payroll");
            assertThatThrownBy(() -> billing.reset(List.of(OWN)))
                    .isInstanceOf(NoPermissionException.class)
                    .hasMessageContaining("ADMIN for orders@billing");
            assertThatThrownBy(billing::listGroups).hasMessageContaining("GET for *@*");
        }
    }

    @Test
    void missingOrWrongSignatureFailsAtOnce() throws Exception {
        try (TidemarkClient anonymous = client().build();
                TidemarkClient forger = client().credentials(new Credentials("billing", "forged by a thief"))
                        .build()) {
            assertThatThrownBy(() -> anonymous.commit(OWN))
                    .isInstanceOf(NoPermissionException.class)
                    .hasMessageContaining("the request is not signed");
            assertThatThrownBy(() -> anonymous.fetch(OWN.key())).isInstanceOf(NoPermissionException.class);
            assertThatThrownBy(() -> forger.commit(OWN))
                    .isInstanceOf(NoPermissionException.class)
                    .hasMessageContaining("AccessKey=billing")
                    .hasMessageNotContaining("forged by a thief");
            assertThat(anonymous.clusterStatus().nodes())
                    .singleElement()
                    .satisfies(node -> assertThat(node.failure()).contains("not signed"));
        }
        assertThat(served.store.asked()).isZero();
    }

    @Test
    void connectionLimitRejectsNewConnectionsAndKeepsExistingOnes() throws Exception {
        LimitSettings limits = new LimitSettings(0, 1, 0, 0, 0, Long.MAX_VALUE, 0);
        Path accounts = directory.resolve("accounts.conf");
        try (ServedStore limited = new ServedStore(
                ServedStore.settings(10, limits, Duration.ofMinutes(2)), AccessControl.by(accounts, new Troubles()))) {
            ServerAddress there =
                    new ServerAddress("127.0.0.1", limited.listener.address().getPort());
            Optional<Credentials> billing = Optional.of(new Credentials("billing", SECRET));
            try (TidemarkConnection first = TidemarkConnection.open(there, LONG, Optional.empty(), billing);
                    TidemarkConnection second = TidemarkConnection.open(there, LONG, Optional.empty(), billing)) {
                first.commit(OWN);
                assertThatThrownBy(() -> second.commit(OWN))
                        .isInstanceOf(BusyException.class)
                        .hasMessageContaining("account=billing has reached connectionsPerAccountMax=1");
                first.commit(OWN);
            }
        }
    }

    @Test
    void accountAtItsLimitCanOnlyMoveExistingPositions() throws Exception {
        AtomicInteger queueId = new AtomicInteger();
        try (TidemarkConnection billing = TidemarkConnection.open(
                address, LONG, Optional.empty(), Optional.of(new Credentials("billing", SECRET)))) {
            billing.commit(OWN);
            Files.writeString(
                    directory.resolve("accounts.conf"), "\nbilling.positionsMax=1", StandardOpenOption.APPEND);

            ThrowingCallable commitToAnother = () -> billing.commit(ofQueue(queueId.incrementAndGet()));
            // It takes the node some seconds to find the limit and to count; until then positions are made.
            await().untilAsserted(() -> assertThatThrownBy(commitToAnother).isInstanceOf(NoSpaceException.class));
            assertThatThrownBy(commitToAnother)
                    .hasMessageContaining("account=billing may commit to")
                    .hasMessageContaining("billing.positionsMax=1");
            billing.commit(OWN);
        }
        assertThat(served.limited).containsOnly(ClientLimit.ACCOUNT_POSITIONS);
    }

    private static Position ofQueue(int queueId) {
        return new Position(PositionKey.of("", "orders", "billing", queueId), 42);
    }

    @Test
    void aSingleConnectionSignsToo() throws Exception {
        try (TidemarkConnection connection = TidemarkConnection.open(
                address, LONG, Optional.empty(), Optional.of(new Credentials("billing", SECRET)))) {
            assertThat(connection.commit(OWN)).isEqualTo(1);
        }
        try (TidemarkConnection connection = TidemarkConnection.open(address, LONG)) {
            assertThatThrownBy(connection::status).isInstanceOf(NoPermissionException.class);
        }
    }
}
