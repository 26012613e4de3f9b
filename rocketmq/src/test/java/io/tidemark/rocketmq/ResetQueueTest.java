package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.BillingConsumer.COMMIT0;
import static io.tidemark.rocketmq.BillingConsumer.COMMIT1;
import static io.tidemark.rocketmq.BillingConsumer.KEY0;
import static io.tidemark.rocketmq.BillingConsumer.Q0;
import static io.tidemark.rocketmq.BillingConsumer.Q1;
import static io.tidemark.rocketmq.BillingConsumer.READ0;
import static org.apache.rocketmq.client.consumer.store.ReadOffsetType.READ_FROM_STORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.Rejections;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ResetQueueTest {

    @RegisterExtension
    final LogLines log = new LogLines();

    private final BillingConsumer consumer = new BillingConsumer();
    private final ScriptedOffsets cluster = consumer.cluster;
    private final TidemarkOffsetStore store = consumer.store;

    @Test
    void resetIsLoggedOnceAndTheOffsetKept() {
        cluster.reject(Rejections.held());
        store.updateOffset(Q0, 10, false);
        store.persistAll(Set.of(Q0));
        store.updateOffset(Q0, 11, false);
        store.persistAll(Set.of(Q0));
        store.persist(Q0);
        assertThat(cluster.takeAsked()).containsExactly(COMMIT0 + 10);
        assertThat(consumer.memory(Q0)).isEqualTo(11);
        assertThat(log.warnings("an operator has reset this queue; restart the consumer to resume at the reset offset"))
                .hasSize(1);
        assertThat(log.warnings()).hasSize(1);
    }

    @Test
    void aResetIsTakenByTheNextOwner() {
        cluster.reject(Rejections.held());
        cluster.table.put(KEY0, 2L);
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        store.removeOffset(Q0);
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(2);
        store.updateOffset(Q0, 3, true);
        store.persistAll(Set.of(Q0));
        assertThat(cluster.takeAsked()).containsExactly(COMMIT0 + 10, READ0, COMMIT0 + 3);

        cluster.reject(Rejections.held());
        store.updateOffset(Q0, 4, true);
        store.persistAll(Set.of(Q0));
        assertThat(log.warnings("an operator has reset this queue")).hasSize(2);
        assertThat(store.readOffset(Q0, READ_FROM_STORE)).isEqualTo(3);
        store.updateOffset(Q0, 5, true);
        store.persistAll(Set.of(Q0));
        assertThat(cluster.table).containsEntry(KEY0, 5L);
    }

    @Test
    void aResetOfOneQueueStopsNoOther() {
        cluster.reject(Rejections.held());
        store.updateOffset(Q0, 10, false);
        store.persist(Q0);
        store.updateOffset(Q1, 20, false);
        store.persistAll(Set.of(Q0, Q1));
        assertThat(cluster.asked()).containsExactly(COMMIT0 + 10, COMMIT1 + 20);
    }
}
