package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.BillingConsumer.COMMIT0;
import static io.tidemark.rocketmq.BillingConsumer.KEY0;
import static io.tidemark.rocketmq.BillingConsumer.Q0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.HeldException;
import io.tidemark.client.Rejections;
import io.tidemark.client.UnavailableException;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.exception.MQClientException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code updateConsumeOffsetToBroker}, which commits an offset and leaves the memory as it is. */
class CommitPastMemoryTest {

    @RegisterExtension
    final LogLines log = new LogLines();

    private final BillingConsumer consumer = new BillingConsumer();
    private final ScriptedOffsets cluster = consumer.cluster;
    private final TidemarkOffsetStore store = consumer.store;

    @Test
    void syncCommitWaits() throws Exception {
        cluster.keepWaiting();
        CompletableFuture<@Nullable Void> returned = new CompletableFuture<>();
        Thread application = new Thread(() -> {
            try {
                store.updateConsumeOffsetToBroker(Q0, 10, false);
                returned.complete(null);
            } catch (MQClientException | InterruptedException e) {
                returned.completeExceptionally(e);
            }
        });
        application.start();
        await().until(() -> application.getState() == Thread.State.WAITING);
        assertThat(returned).isNotDone();
        cluster.respond();
        returned.get();
        assertThat(cluster.table).containsEntry(KEY0, 10L);
    }

    @Test
    void syncCommitThrowsTheCause() {
        cluster.reject(Rejections.unavailable(), Rejections.held());
        assertThatThrownBy(() -> store.updateConsumeOffsetToBroker(Q0, 10, false))
                .isInstanceOf(MQClientException.class)
                .hasCauseInstanceOf(UnavailableException.class);
        assertThatThrownBy(() -> store.updateConsumeOffsetToBroker(Q0, 10, false))
                .isInstanceOf(MQClientException.class)
                .hasCauseInstanceOf(HeldException.class);
        assertThatThrownBy(() -> store.updateConsumeOffsetToBroker(Q0, -1, false))
                .isInstanceOf(MQClientException.class);
        assertThatThrownBy(() -> store.updateConsumeOffsetToBroker(null, 1, true))
                .isInstanceOf(MQClientException.class);
    }

    @Test
    void onewayCommitDoesNotWait() throws Exception {
        cluster.keepWaiting();
        store.updateConsumeOffsetToBroker(Q0, 10, true);
        cluster.respond(Rejections.busy());
        assertThat(log.warnings("offset=10", "was not committed")).hasSize(1);
    }

    @Test
    void directCommitStandsUntilTheInMemoryOffsetMoves() throws Exception {
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        store.updateConsumeOffsetToBroker(Q0, 25, false);
        assertThat(consumer.memory(Q0)).isEqualTo(10);
        store.persist(Q0);
        assertThat(cluster.table).containsEntry(KEY0, 25L);
        store.updateOffset(Q0, 26, true);
        store.persist(Q0);
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT0 + 25, COMMIT0 + 26);
    }

    @Test
    void directCommitSupersedesAnUnsentInMemoryOffset() throws Exception {
        store.updateOffset(Q0, 10, false);
        store.updateConsumeOffsetToBroker(Q0, 25, false);
        store.persist(Q0);
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 25);
    }

    @Test
    void inMemoryOffsetIsSentOnlyAfterTheDirectCommitFails() throws Exception {
        cluster.keepWaiting();
        store.updateOffset(Q0, 10, false);
        store.updateConsumeOffsetToBroker(Q0, 25, true);
        store.persist(Q0);
        assertThat(cluster.takeAsked()).containsExactly(COMMIT0 + 25);
        cluster.respond(Rejections.unavailable());
        store.persist(Q0);
        assertThat(cluster.takeAsked()).containsExactly(COMMIT0 + 10);
    }
}
