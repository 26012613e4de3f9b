package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.BillingConsumer.COMMIT0;
import static io.tidemark.rocketmq.BillingConsumer.COMMIT1;
import static io.tidemark.rocketmq.BillingConsumer.KEY0;
import static io.tidemark.rocketmq.BillingConsumer.Q0;
import static io.tidemark.rocketmq.BillingConsumer.Q1;
import static io.tidemark.rocketmq.BillingConsumer.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.Rejections;
import io.tidemark.client.TidemarkException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is sent when a consumer persists its offsets, and sent again when that failed. */
class PersistTest {

    @RegisterExtension
    final LogLines log = new LogLines();

    private final BillingConsumer consumer = new BillingConsumer();
    private final ScriptedOffsets cluster = consumer.cluster;
    private final TidemarkOffsetStore store = consumer.store;

    @Test
    void onlyChangedOffsetsAreSent() {
        store.updateOffset(Q0, 10, false);
        store.updateOffset(Q1, 20, false);
        store.persistAll(Set.of(Q0, Q1));
        assertThat(cluster.takeAsked()).containsExactlyInAnyOrder(COMMIT0 + 10, COMMIT1 + 20);
        store.persistAll(Set.of(Q0, Q1));
        assertThat(cluster.takeAsked()).isEmpty();
        store.updateOffset(Q1, 21, true);
        store.persistAll(Set.of(Q0, Q1));
        store.persist(Q1);
        assertThat(cluster.takeAsked()).containsExactly(COMMIT1 + 21);
    }

    /** A lite pull consumer commits some of its queues, and later others. */
    @Test
    void offsetOfAnUnnamedQueueIsSentAndKeptUntilCommitted() {
        cluster.reject(Rejections.unavailable());
        store.updateOffset(Q1, 20, false);
        store.persistAll(Set.of(Q0));
        assertThat(cluster.takeAsked()).containsExactly(COMMIT1 + 20);
        assertThat(consumer.memory(Q1)).isEqualTo(20);
        store.persistAll(Set.of(Q0));
        assertThat(cluster.takeAsked()).containsExactly(COMMIT1 + 20);
    }

    /** A consumer that assigns its own queues does not report giving one up, and must query when it takes one again. */
    @Test
    void aQueueThatIsNoLongerNamedIsForgottenOnceTheClusterHasItsOffset() {
        store.updateOffset(Q1, 20, false);
        store.persistAll(Set.of(Q0, Q1));
        store.persistAll(Set.of(Q0));
        assertThat(consumer.memory(Q1)).isEqualTo(-1);
        assertThat(log.warnings()).isEmpty();
    }

    @Test
    void withoutQueuesNothingIsPersistedOrForgotten() {
        store.updateOffset(Q0, 10, false);
        store.persistAll(null);
        store.persistAll(Set.of());
        store.persist(null);
        store.persist(Q1);
        store.removeOffset(null);
        store.updateOffset(null, 1, false);
        store.updateAndFreezeOffset(null, 1);
        assertThat(consumer.memory(Q0)).isEqualTo(10);
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void persistingDoesNotWaitForResponses() {
        cluster.keepWaiting();
        store.updateOffset(Q0, 10, false);
        store.persistAll(Set.of(Q0));
        store.persistAll(Set.of(Q0));
        store.updateOffset(Q0, 11, false);
        store.persist(Q0);
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT0 + 11);
        cluster.respond();
        store.persistAll(Set.of(Q0));
        assertThat(cluster.asked()).hasSize(2);
    }

    @Test
    void concurrentPersistsSendTheNewerOffsetLast() throws Exception {
        store.updateOffset(Q0, 10, false);
        AtomicReference<@Nullable Thread> other = new AtomicReference<>();
        cluster.beforeNextCommit(() -> {
            Thread newer = onThread(() -> {
                store.updateOffset(Q0, 11, false);
                store.persist(Q0);
            });
            other.set(newer);
            await().until(() -> newer.getState() == Thread.State.BLOCKED || !newer.isAlive());
        });
        store.persist(Q0);
        Objects.requireNonNull(other.get()).join();
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT0 + 11);
    }

    @ParameterizedTest
    @MethodSource("passing")
    void failedCommitIsRetriedWithTheNewestOffset(TidemarkException failure) {
        cluster.reject(failure);
        store.updateOffset(Q0, 10, false);
        store.persistAll(Set.of(Q0));
        assertThat(log.warnings("1 queues", "tried again at the next persist")).hasSize(1);
        store.updateOffset(Q0, 11, false);
        store.persistAll(Set.of(Q0));
        store.persistAll(Set.of(Q0));
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT0 + 11);
        assertThat(cluster.table).containsEntry(KEY0, 11L);
    }

    static Stream<TidemarkException> passing() {
        return Stream.of(
                Rejections.busy(), Rejections.unavailable(), Rejections.outcomeUnknown(), Rejections.rejected());
    }

    @Test
    void aClientThatThrowsStopsNoOtherQueueAndLosesNothing() {
        cluster.reject(new IllegalStateException("closed"));
        store.updateOffset(Q0, 10, false);
        store.updateOffset(Q1, 20, false);
        store.persistAll(Set.of(Q0, Q1));
        assertThat(cluster.takeAsked()).hasSize(2);
        assertThat(cluster.table).hasSize(1);
        store.persistAll(Set.of(Q0, Q1));
        assertThat(cluster.takeAsked()).hasSize(1);
        assertThat(cluster.table).hasSize(2);
    }

    @Test
    void anUnchangedOffsetThatFailedIsSentAgain() {
        cluster.reject(Rejections.unavailable(), Rejections.busy());
        store.updateOffset(Q0, 10, false);
        store.persistAll(Set.of(Q0));
        store.persist(Q0);
        store.persistAll(Set.of(Q0));
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT0 + 10, COMMIT0 + 10);
    }

    @Test
    void aLateFailureDoesNotHideANewerCommit() {
        cluster.keepWaiting();
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        store.updateOffset(Q0, 11, false);
        store.persist(Q0);
        cluster.respond(Rejections.outcomeUnknown());
        store.persist(Q0);
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT0 + 11, COMMIT0 + 11);
    }

    @Test
    void revertedOffsetIsResentIfItFailedBehindAnInFlightCommit() {
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        cluster.keepWaiting();
        store.updateOffset(Q0, 11, false);
        store.persist(Q0);
        cluster.reject(Rejections.busy());
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        cluster.respond();
        store.persist(Q0);
        assertThat(cluster.table).containsEntry(KEY0, 10L);
    }

    /** What failed may be in the cluster all the same. */
    @Test
    void revertedOffsetIsResentAfterAnotherCommitFailed() {
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        cluster.reject(Rejections.outcomeUnknown());
        store.updateOffset(Q0, 12, false);
        store.persist(Q0);
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT0 + 12, COMMIT0 + 10);
    }
}
