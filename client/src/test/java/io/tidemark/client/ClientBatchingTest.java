package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.protocol.ErrorKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** How commits are put into frames while others are in flight. */
@Timeout(60)
class ClientBatchingTest {

    @RegisterExtension
    final ScriptedCluster cluster = new ScriptedCluster();

    private final ScriptedMember n1 = cluster.n1;

    @BeforeAll
    static void loadClasses() throws Exception {
        ScriptedCluster.loadClasses();
    }

    @Test
    void positionHasOneCommitInFlightAndOnlyItsNewestIsSentNext() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().build()) {
            CompletableFuture<Long> first = client.commitAsync(at(0, 1));
            holding.awaitHeld(1);
            CompletableFuture<Long> overtaken = client.commitAsync(at(0, 2));
            CompletableFuture<Long> newest = client.commitAsync(at(0, 3));
            // A later commit of another position has arrived: those of the first position were not sent.
            CompletableFuture<Long> other = client.commitAsync(at(1, 1));
            holding.awaitHeld(2);
            assertThat(n1.commitsSeen()).containsExactly(List.of("orders/0=1"), List.of("orders/1=1"));

            holding.release();
            assertThat(first.get()).isEqualTo(1);
            assertThat(other.get()).isGreaterThan(1);
            assertThat(newest.get()).isGreaterThan(1).isEqualTo(overtaken.get());
        }
        assertThat(n1.commitsSeen().get(2)).containsExactly("orders/0=3");
    }

    @Test
    void commitsQueuedBehindInFlightBatchesShareAFrame() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().batchesUnderWayMax(1).build()) {
            CompletableFuture<Long> first = client.commitAsync(at(0, 1));
            holding.awaitHeld(1);
            List<CompletableFuture<Long>> waiting =
                    List.of(client.commitAsync(at(1, 1)), client.commitAsync(at(2, 1)), client.commitAsync(at(3, 1)));
            // What is asked behind them on the same thread shows that they are collected.
            client.clusterStatus();
            holding.release();
            assertThat(first.get()).isEqualTo(1);
            for (CompletableFuture<Long> each : waiting) {
                assertThat(each.get()).isEqualTo(2);
            }
        }
        assertThat(n1.commitsSeen())
                .containsExactly(List.of("orders/0=1"), List.of("orders/1=1", "orders/2=1", "orders/3=1"));
    }

    @Test
    void rejectedCommitDoesNotFailTheRestOfItsFrame() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().batchesUnderWayMax(1).build()) {
            CompletableFuture<Long> first = client.commitAsync(at(0, 1));
            holding.awaitHeld(1);
            CompletableFuture<Long> held = client.commitAsync(at(1, 1));
            CompletableFuture<Long> batch = client.commitAllAsync(List.of(at(2, 1), at(3, 1)));
            CompletableFuture<Long> single = client.commitAsync(at(4, 1));
            client.clusterStatus();
            n1.does((request, peer) -> {
                if (ScriptedMember.commitsIn(request).contains("orders/1=1")) {
                    ScriptedMember.reject(request, peer, ErrorKind.HELD);
                } else {
                    n1.commit(request, peer);
                }
            });
            holding.release();

            assertThat(first.get()).isPositive();
            assertThat(batch.get()).isPositive();
            assertThat(single.get()).isPositive();
            assertThatThrownBy(held::get).hasCauseInstanceOf(HeldException.class);
        }
        assertThat(n1.commitsSeen())
                .as("the batch is never split")
                .allSatisfy(frame -> assertThat(frame.contains("orders/2=1")).isEqualTo(frame.contains("orders/3=1")));
    }
}
