package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static io.tidemark.client.Orders.key;
import static io.tidemark.client.ScriptedCluster.LONG;
import static io.tidemark.client.ScriptedCluster.SHORT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(60)
class TidemarkClientTest {

    @RegisterExtension
    final ScriptedCluster cluster = new ScriptedCluster();

    private final ScriptedMember n1 = cluster.n1;

    @BeforeAll
    static void loadClasses() throws Exception {
        ScriptedCluster.loadClasses();
    }

    @Test
    void commitIsSentAsABatchOfOneAndReturnsItsRevision() throws Exception {
        try (TidemarkClient client = cluster.client().build()) {
            assertThat(client.commit(at(3, 1_000))).isEqualTo(1);
            assertThat(client.commit(at(3, 1_001))).isEqualTo(2);
        }
        assertThat(n1.commitsSeen()).containsExactly(List.of("orders/3=1000"), List.of("orders/3=1001"));
    }

    @Test
    void invalidNameIsRejectedBeforeItIsSent() throws Exception {
        try (TidemarkClient client = cluster.client().build()) {
            Position bad = new Position(new PositionKey("no row", 0), 1);
            assertThatThrownBy(() -> client.commit(bad)).isInstanceOf(InvalidRequestException.class);
            assertThatThrownBy(() -> client.commitAll(List.of())).isInstanceOf(InvalidRequestException.class);
            assertThatThrownBy(() -> client.fetch(bad.key())).isInstanceOf(InvalidRequestException.class);
        }
        assertThat(n1.requests()).isEmpty();
    }

    @Test
    void fullQueueRejectsAsyncCallsAndBlocksSyncCalls() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().waitingPositionsMax(2).build()) {
            CompletableFuture<Long> first = client.commitAllAsync(List.of(at(0, 1), at(1, 1)));
            holding.awaitHeld(1);
            assertThatThrownBy(client.commitAsync(at(2, 1))::get).hasCauseInstanceOf(BusyException.class);
            CompletableFuture<Long> blocking = onThread(() -> client.commit(at(2, 1)));
            assertThatThrownBy(client.fetchAsync(key(0))::get).hasCauseInstanceOf(BusyException.class);
            assertThat(blocking).isNotDone();

            holding.release();
            assertThat(first.get()).isEqualTo(1);
            assertThat(blocking.get()).isEqualTo(2);
        }
    }

    @Test
    void syncCallFailsAsBusyIfTheQueueIsFullUntilItsDeadline() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client =
                cluster.client().waitingPositionsMax(1).deadline(SHORT).build()) {
            CompletableFuture<Long> first = client.commitAsync(at(0, 1));
            holding.awaitHeld(1);
            ReadOptions soon = ReadOptions.linearizable().within(Duration.ofMillis(1));
            assertThatThrownBy(() -> client.fetch(key(0), soon)).isInstanceOf(BusyException.class);
            assertThatThrownBy(first::get).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
    }

    @Test
    void closeCompletesInFlightCallsAndRejectsNewOnes() throws Exception {
        Holding holding = new Holding(n1);
        TidemarkClient client = cluster.client().batchesUnderWayMax(1).build();
        CompletableFuture<Long> inFlight = client.commitAsync(at(0, 1));
        holding.awaitHeld(1);
        CompletableFuture<Long> waiting = client.commitAsync(at(1, 1));
        CompletableFuture<Boolean> closing = onThread(() -> {
            client.close();
            return true;
        });
        await().untilAsserted(() -> assertThatThrownBy(client.fetchAsync(key(0))::get)
                .hasCauseInstanceOf(UnavailableException.class)
                .hasMessageContaining("closed"));
        assertThat(closing).isNotDone();

        holding.release();
        assertThat(inFlight.get()).isEqualTo(1);
        assertThat(waiting.get()).isEqualTo(2);
        closing.get();
        client.close();
        assertThatThrownBy(() -> client.commit(at(0, 2))).isInstanceOf(UnavailableException.class);
    }

    @Test
    void closeFailsCallsStillPendingAtTheDeadline() throws Exception {
        n1.does((request, peer) -> {});
        TidemarkClient client = cluster.client().deadline(SHORT).build();
        CompletableFuture<OffsetAnswer> read =
                client.fetchAsync(key(0), ReadOptions.linearizable().within(LONG));
        CompletableFuture<Long> snapshot = client.writeSnapshotAsync(n1.address(), LONG);
        CompletableFuture<Long> copy = onThread(() -> client.copySnapshot(n1.address(), LONG, part -> {}));
        await().until(() -> n1.requests().size() == 3);
        client.close();
        assertThat(read).isCompletedExceptionally();
        assertThatThrownBy(snapshot::get).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(copy::get)
                .as("a copy changes nothing")
                .hasCauseInstanceOf(UnavailableException.class)
                .hasMessageContaining("closed before the response");
    }

    @Test
    void callbackMayMakeSyncCallsAndBlocksNoSyncCaller() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().build()) {
            CountDownLatch blocked = new CountDownLatch(1);
            CompletableFuture<Long> second = client.commitAsync(at(0, 1)).thenApply(first -> {
                try {
                    blocked.await();
                    return client.commit(at(0, 2));
                } catch (TidemarkException | InterruptedException e) {
                    throw new IllegalArgumentException(e);
                }
            });
            holding.awaitHeld(1);
            holding.release();
            assertThat(client.commit(at(1, 1))).isEqualTo(2);
            blocked.countDown();
            assertThat(second.get()).isEqualTo(3);
        }
    }

    @Test
    void asyncCallsAreBusyWhileACallbackBlocksTooManyResults() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().waitingPositionsMax(1).build()) {
            CountDownLatch blocking = new CountDownLatch(1);
            CountDownLatch goOn = new CountDownLatch(1);
            CompletableFuture<Boolean> stage = client.commitAsync(at(0, 1)).thenApply(revision -> {
                blocking.countDown();
                return awaited(goOn);
            });
            holding.awaitHeld(1);
            holding.release();
            blocking.await();
            await().until(() -> client.commitAsync(at(0, 2))
                    .handle((revision, failure) -> String.valueOf(failure))
                    .getNow("")
                    .contains("results are queued"));
            assertThat(client.commit(at(0, 3))).as("who waits is not held up").isPositive();
            goOn.countDown();
            assertThat(stage.get()).isTrue();
        }
    }

    @Test
    void callbackThatJoinsAnotherFutureFailsInsteadOfDeadlocking() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().build()) {
            CompletableFuture<Long> first = client.commitAsync(at(0, 1));
            CompletableFuture<Long> second =
                    first.thenApply(revision -> client.commitAsync(at(0, 2)).join());
            CompletableFuture<Long> third = first.thenApply(revision ->
                    client.commitAsync(at(0, 3)).thenApply(later -> later + 1).join());
            holding.awaitHeld(1);
            holding.release();
            assertThat(List.of(second, third))
                    .allSatisfy(stage -> assertThatThrownBy(stage::get)
                            .isInstanceOf(ExecutionException.class)
                            .hasCauseInstanceOf(IllegalStateException.class));
        }
    }

    @Test
    void callbackMayCloseTheClient() throws Exception {
        TidemarkClient client = cluster.client().build();
        client.commitAsync(at(0, 1)).thenAccept(revision -> client.close()).get();
        assertThatThrownBy(() -> client.commit(at(0, 2))).isInstanceOf(UnavailableException.class);
    }

    private static boolean awaited(CountDownLatch latch) {
        try {
            latch.await();
            return true;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private interface Work<T> {
        T run() throws Exception;
    }

    private static <T> CompletableFuture<T> onThread(Work<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                result.complete(work.run());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return result;
    }
}
