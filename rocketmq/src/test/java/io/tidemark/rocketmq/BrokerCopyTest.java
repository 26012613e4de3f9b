package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.BillingConsumer.Q0;
import static io.tidemark.rocketmq.BillingConsumer.Q1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.Rejections;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class BrokerCopyTest {

    @RegisterExtension
    final LogLines log = new LogLines();

    private final ScriptedOffsets cluster = new ScriptedOffsets();
    private final ScriptedBrokers brokers = new ScriptedBrokers();
    private final TidemarkOffsetStore store = brokers.store(cluster, false);

    @Test
    void everyPersistRestoresACopyThatTheBrokerHasLost() {
        store.updateOffset(Q0, 10, true);
        store.persistAll(Set.of(Q0));
        brokers.offsets.clear();
        store.persistAll(Set.of(Q0));
        assertThat(brokers.offsets).isEqualTo(Map.of(Q0, 10L));
    }

    @Test
    void handoverAndShutdownAreCopiedEvenIfTidemarkIsUnreachable() {
        cluster.reject(Rejections.unavailable(), Rejections.unavailable());
        store.updateOffset(Q0, 10, true);
        store.persist(Q0);
        TidemarkOffsetStore shuttingDown = brokers.store(cluster, true);
        shuttingDown.updateOffset(Q1, 20, true);
        shuttingDown.persistAll(Set.of(Q1));
        assertThat(brokers.offsets).isEqualTo(Map.of(Q0, 10L, Q1, 20L));
    }

    @Test
    void directCommitIsNotOverwrittenByTheOlderOffsetInMemory() throws Exception {
        store.updateOffset(Q0, 10, false);
        store.updateConsumeOffsetToBroker(Q0, 25, false);
        assertThat(brokers.offsets).containsEntry(Q0, 25L);
        store.persistAll(Set.of(Q0));
        assertThat(brokers.offsets).containsEntry(Q0, 25L);
    }

    @Test
    void queueThatTheConsumerDoesNotOwnIsNotCopied() {
        store.updateOffset(Q0, 10, true);
        store.persistAll(Set.of(Q1));
        assertThat(brokers.attempts).isEmpty();
    }

    @Test
    void unreachableBrokerIsTriedOncePerPersistAndLoggedOnce() {
        MessageQueue reachable = new MessageQueue("orders", "broker-b", 0);
        Set<MessageQueue> queues = Set.of(Q0, Q1, reachable);
        queues.forEach(queue -> store.updateOffset(queue, 10, true));
        brokers.unreachable.add("broker-a");

        store.persistAll(queues);
        store.persistAll(queues);

        assertThat(cluster.table).hasSize(3);
        assertThat(brokers.offsets).isEqualTo(Map.of(reachable, 10L));
        assertThat(brokers.attempts).hasSize(4);
        assertThat(log.warnings("broker=broker-a", "connection refused")).hasSize(1);
    }
}
