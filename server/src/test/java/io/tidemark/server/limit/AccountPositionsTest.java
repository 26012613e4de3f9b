package io.tidemark.server.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.table.RowSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How many positions accounts are said to have, and how often the table is looked through for that. */
class AccountPositionsTest {

    private static final String ACCOUNTS = """
            billing.secretKey=%1$s
            billing.*@billing=COMMIT
            billing.*@audit=GET
            ops.secretKey=%1$s
            ops.*@*=ADMIN
            """.formatted("s".repeat(16));

    private static final String LIMITS = "billing.positionsMax=5\nops.positionsMax=5\n";

    @TempDir
    Path directory;

    final FakeOffsetStore store = new FakeOffsetStore();
    final AtomicLong nanos = new AtomicLong();
    AccessControl access;
    AccountPositions positions;

    @BeforeEach
    void open() throws Exception {
        write(ACCOUNTS + LIMITS);
        access = AccessControl.by(directory.resolve("accounts.conf"), new Troubles());
        positions = new AccountPositions(access, store, new BrokerNames("broker-a"), nanos::get);
        commit("orders", "billing", 0);
        commit("orders", "billing", 1);
        commit("%RETRY%billing", "billing", 0);
        commit("orders", "audit", 0);
    }

    @AfterEach
    void close() {
        positions.close();
        store.close();
    }

    private void write(String accounts) throws IOException {
        Files.writeString(directory.resolve("accounts.conf"), accounts);
    }

    private void commit(String topic, String group, int queueId) {
        store.commitAndWait(List.of(new Position(PositionKey.of("", topic, group, queueId), 1)));
    }

    private void lookUntil(String account, long expected) {
        await().untilAsserted(() -> {
            positions.look();
            assertThat(positions.of(account)).isEqualTo(expected);
        });
    }

    @Test
    void countsEveryPositionThatTheAccountMayCommit() {
        assertThat(positions.of("billing")).isZero();

        lookUntil("billing", 3);

        assertThat(positions.of("ops")).isEqualTo(4);
        assertThat(positions.of("nobody")).isZero();
    }

    @Test
    void recountsAfterASizeChangeAtMostEveryTenSeconds() {
        lookUntil("billing", 3);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        positions.look();
        assertThat(store.reads()).as("nothing has changed").hasSize(1);

        commit("orders", "billing", 2);
        lookUntil("billing", 4);
        commit("orders", "billing", 3);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(10) - 1);
        positions.look();
        assertThat(store.reads()).as("it was just counted").hasSize(2);

        nanos.incrementAndGet();
        lookUntil("billing", 5);
        assertThat(store.reads()).hasSize(3);
    }

    @Test
    void recountsAfterAMinuteIfTheSizeIsUnchanged() {
        lookUntil("billing", 3);
        store.deleteAndWait(new RowSelection("orders", "billing", ""));
        commit("orders", "shipping", 0);
        commit("orders", "shipping", 1);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1) - 1);
        positions.look();
        assertThat(store.reads()).as("the table holds as many as before").hasSize(1);

        nanos.incrementAndGet();
        lookUntil("billing", 1);
    }

    @Test
    void countsOnlyOnceAnAccountHasALimit() throws Exception {
        write(ACCOUNTS + "billing.positionsMax=0\n");
        access.refresh();
        positions.look();
        assertThat(store.reads()).isEmpty();

        write(ACCOUNTS + LIMITS);
        access.refresh();
        lookUntil("billing", 3);
    }

    @Test
    void aStoreThatCannotBeReadIsAskedAgain() {
        store.throwing(new IllegalStateException("broken"));
        positions.look();
        store.throwing(null);
        store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "the node is starting"));
        positions.look();
        // This completes after the read, so the read has failed by then.
        assertThatThrownBy(() -> commit("orders", "billing", 2)).hasMessageContaining("the node is starting");
        store.failWith(null);

        lookUntil("billing", 3);
    }
}
