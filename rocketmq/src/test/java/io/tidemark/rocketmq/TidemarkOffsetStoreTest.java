package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.BillingConsumer.COMMIT0;
import static io.tidemark.rocketmq.BillingConsumer.KEY0;
import static io.tidemark.rocketmq.BillingConsumer.Q0;
import static io.tidemark.rocketmq.BillingConsumer.READ0;
import static io.tidemark.rocketmq.BillingConsumer.onThread;
import static org.apache.rocketmq.client.consumer.store.ReadOffsetType.MEMORY_FIRST_THEN_STORE;
import static org.apache.rocketmq.client.consumer.store.ReadOffsetType.READ_FROM_STORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.Rejections;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TidemarkOffsetStoreTest {

    private static final MessageQueue OTHER_BROKER = new MessageQueue("orders", "broker-b", 0);

    @RegisterExtension
    final LogLines log = new LogLines();

    private final BillingConsumer consumer = new BillingConsumer();
    private final ScriptedOffsets cluster = consumer.cluster;
    private final TidemarkOffsetStore store = consumer.store;

    @Test
    void increaseOnlyNeverGoesBack() {
        store.updateOffset(Q0, 10, true);
        store.updateOffset(Q0, 7, true);
        assertThat(consumer.memory(Q0)).isEqualTo(10);
        store.updateOffset(Q0, 7, false);
        assertThat(consumer.memory(Q0)).isEqualTo(7);
    }

    @Test
    void aFrozenOffsetStaysUntilItIsRemoved() {
        store.updateOffset(Q0, 10, false);
        store.updateAndFreezeOffset(Q0, 3);
        store.updateOffset(Q0, 11, true);
        store.updateOffset(Q0, 12, false);
        assertThat(consumer.memory(Q0)).isEqualTo(3);
        store.removeOffset(Q0);
        store.updateOffset(Q0, 12, false);
        assertThat(consumer.memory(Q0)).isEqualTo(12);
    }

    @Test
    void absentQueueCanBeFrozenRepeatedly() {
        store.updateAndFreezeOffset(Q0, 3);
        store.updateAndFreezeOffset(Q0, 4);
        assertThat(consumer.memory(Q0)).isEqualTo(4);
    }

    @Test
    void aNegativeOffsetIsIgnoredAndNamed() {
        store.updateOffset(Q0, 5, false);
        store.updateOffset(Q0, -1, false);
        store.updateAndFreezeOffset(Q0, -7);
        assertThat(consumer.memory(Q0)).isEqualTo(5);
        assertThat(log.warnings("is ignored")).hasSize(2);
    }

    @Test
    void theTableIsClonedByTopic() {
        MessageQueue other = new MessageQueue("bills", "broker-a", 0);
        store.updateOffset(Q0, 1, false);
        store.updateOffset(other, 2, false);
        assertThat(store.cloneOffsetTable("orders")).isEqualTo(Map.of(Q0, 1L));
        assertThat(store.cloneOffsetTable(null)).isEqualTo(Map.of(Q0, 1L, other, 2L));
        assertThat(store.cloneOffsetTable(" ")).hasSize(2);
        assertThat(store.cloneOffsetTable("else")).isEmpty();
    }

    @Test
    void aStartBeginsWithNothingInMemory() {
        store.updateOffset(Q0, 1, false);
        store.load();
        assertThat(consumer.memory(Q0)).isEqualTo(-1);
        assertThat(log.warnings("a store of its own")).hasSize(1);
        store.load();
        assertThat(log.warnings("a store of its own")).hasSize(1);
    }

    @Test
    void memoryComesFirstAndThenTheStore() {
        cluster.table.put(KEY0, 40L);
        assertThat(consumer.memory(Q0)).isEqualTo(-1);
        assertThat(store.readOffset(Q0, MEMORY_FIRST_THEN_STORE)).isEqualTo(40);
        store.updateOffset(Q0, 41, false);
        assertThat(store.readOffset(Q0, MEMORY_FIRST_THEN_STORE)).isEqualTo(41);
        assertThat(cluster.asked()).containsExactly(READ0);
    }

    @Test
    void offsetReadFromTheStoreIsCachedAndNotSentBack() {
        cluster.table.put(KEY0, 40L);
        store.updateOffset(Q0, 55, false);
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(40);
        assertThat(consumer.memory(Q0)).isEqualTo(40);
        store.persistAll(Set.of(Q0));
        assertThat(cluster.asked()).containsExactly(READ0);
    }

    @Test
    void onlyAnUnknownPositionIsNotFound() {
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(-1);
        assertThat(store.readOffset(Q0, MEMORY_FIRST_THEN_STORE)).isEqualTo(-1);
        assertThat(consumer.memory(Q0)).isEqualTo(-1);
        assertThat(store.cloneOffsetTable(null)).isEmpty();
    }

    static Stream<TidemarkException> failures() {
        return Stream.of(
                Rejections.busy(),
                Rejections.held(),
                Rejections.unavailable(),
                Rejections.outcomeUnknown(),
                Rejections.rejected());
    }

    @ParameterizedTest
    @MethodSource("failures")
    void anErrorIsNeverNotFound(TidemarkException failure) {
        cluster.readsFail(failure);
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(-2);
        assertThat(store.readOffset(Q0, MEMORY_FIRST_THEN_STORE)).isEqualTo(-2);
        assertThat(consumer.memory(Q0)).isEqualTo(-1);
        assertThat(log.warnings("cannot read its offset at the moment")).hasSize(2);
    }

    @Test
    void anUnexpectedErrorIsNeverNotFound() {
        cluster.duringRead(() -> {
            throw new IllegalStateException("of the client");
        });
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(-2);
        assertThat(log.warnings("cannot read its offset at the moment")).hasSize(1);
    }

    @Test
    void interruptFailsTheReadAndStaysSet() {
        cluster.keepWaiting();
        store.updateOffset(Q0, 5, false);
        store.persist(Q0);
        Thread.currentThread().interrupt();
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(-2);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void invalidArgumentHasItsOwnErrorCode() {
        assertThat(store.readOffset(null, READ_FROM_STORE)).isEqualTo(-3);
        assertThat(store.readOffset(Q0, null)).isEqualTo(-3);
        assertThat(store.readOffset(new MessageQueue("a topic", "broker-a", 0), READ_FROM_STORE))
                .isEqualTo(-3);
        assertThat(store.readOffset(new MessageQueue("orders", "broker-a", -1), READ_FROM_STORE))
                .isEqualTo(-3);
        assertThat(cluster.asked()).isEmpty();
        assertThatThrownBy(() -> consumer.store("a group", Duration.ZERO)).isInstanceOf(InvalidPositionException.class);
    }

    @Test
    void brokersAndNamespacesArePartOfThePosition() {
        TidemarkOffsetStore inNamespace = consumer.store("ns%billing", Duration.ZERO);
        MessageQueue retries = new MessageQueue("%RETRY%ns%billing", "broker-b", 0);
        inNamespace.updateOffset(retries, 2, false);
        inNamespace.persist(retries);
        store.updateOffset(Q0, 10, false);
        store.updateOffset(OTHER_BROKER, 20, false);
        store.persistAll(Set.of(Q0, OTHER_BROKER));
        assertThat(cluster.table)
                .isEqualTo(Map.of(
                        PositionKey.of("broker-b", "%RETRY%ns%billing", "ns%billing", 0),
                        2L,
                        KEY0,
                        10L,
                        PositionKey.of("broker-b", "orders", "billing", 0),
                        20L));
    }

    @Test
    void readWaitsForTheCommitInFlight() throws Exception {
        cluster.table.put(KEY0, 7L);
        cluster.keepWaiting();
        store.updateOffset(Q0, 3, false);
        store.persist(Q0);
        Thread rebalance = onThread(() -> store.readOffset(Q0, READ_FROM_STORE));
        await().until(() -> rebalance.getState() == Thread.State.TIMED_WAITING);
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 3);
        cluster.respond();
        rebalance.join();
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 3, READ0);
        assertThat(consumer.memory(Q0)).isEqualTo(3);
    }

    @Test
    void nothingIsSentWhileThePositionIsTakenOver() {
        cluster.table.put(KEY0, 4L);
        store.updateOffset(Q0, 90, false);
        // The cluster has released the reset, but its response is still in flight.
        cluster.duringRead(() -> {
            store.persist(Q0);
            store.persistAll(Set.of(Q0));
        });
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(4);
        assertThat(cluster.takeAsked()).containsExactly(READ0);
        store.updateOffset(Q0, 5, true);
        store.persist(Q0);
        assertThat(cluster.takeAsked()).containsExactly(COMMIT0 + 5);
    }

    @Test
    void responseCountsEvenIfTheQueueWasRemovedMeanwhile() {
        cluster.table.put(KEY0, 4L);
        cluster.duringRead(() -> {
            store.removeOffset(Q0);
            store.updateOffset(Q0, 90, false);
        });
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(4);
        assertThat(consumer.memory(Q0)).isEqualTo(4);
        store.updateOffset(Q0, 5, false);
        store.persist(Q0);
        assertThat(cluster.takeAsked()).containsExactly(READ0, COMMIT0 + 5);
    }
}
