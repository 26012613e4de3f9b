package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses consumers that are registered but never started, so that nothing connects. */
class BrokerLookupTest {

    private static final String GROUP = "lookup";

    @RegisterExtension
    final LogLines log = new LogLines();

    private final List<MQClientInstance> instances = new ArrayList<>();
    private final BrokerLookup lookup = new BrokerLookup(GROUP);
    private final OffsetStore store = newStore();

    @AfterEach
    void unregister() {
        instances.forEach(instance -> MQClientManager.getInstance().removeClientFactory(instance.getClientId()));
    }

    @Test
    void findsItsOwnConsumerAmongOthersOfTheGroup() {
        register(newStore(), "127.0.0.1:1");
        register(wrap(newStore()), "127.0.0.1:2");
        MQClientInstance own = register(store, "127.0.0.1:3");
        assertThat(lookup.brokersOf(store)).contains(new ConsumerBrokers(own, GROUP));
    }

    @Test
    void findsAConsumerThatWrapsTheStore() {
        register(newStore(), "127.0.0.1:1");
        MQClientInstance own = register(wrap(store), "127.0.0.1:2");
        assertThat(lookup.brokersOf(store)).contains(new ConsumerBrokers(own, GROUP));
    }

    @Test
    void doesNotGuessBetweenDeploymentsAndWarnsOnce() {
        register(wrap(newStore()), "127.0.0.1:1");
        register(wrap(store), "127.0.0.1:2");
        assertThat(lookup.brokersOf(store)).isEmpty();
        assertThat(lookup.brokersOf(store)).isEmpty();
        assertThat(log.warnings("group=lookup", "no running consumer")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "CONSUME_FROM_LAST_OFFSET, orders, true",
        "CONSUME_FROM_LAST_OFFSET, %RETRY%lookup, false",
        "CONSUME_FROM_FIRST_OFFSET, orders, false",
        "CONSUME_FROM_FIRST_OFFSET, %RETRY%lookup, false",
        "CONSUME_FROM_TIMESTAMP, orders, false",
        "CONSUME_FROM_TIMESTAMP, %RETRY%lookup, true"
    })
    void reportsWhetherAPushConsumerStartsAtTheEnd(ConsumeFromWhere where, String topic, boolean expected) {
        MQClientInstance own = register(store, "127.0.0.1:1");
        ((DefaultMQPushConsumerImpl) own.selectConsumer(GROUP))
                .getDefaultMQPushConsumer()
                .setConsumeFromWhere(where);
        assertThat(new ConsumerBrokers(own, GROUP).startsAtEnd(new MessageQueue(topic, "broker-a", 0)))
                .isEqualTo(expected);
    }

    private MQClientInstance register(OffsetStore used, String nameServer) {
        ClientConfig config = new ClientConfig();
        config.setInstanceName(GROUP + instances.size());
        config.setNamesrvAddr(nameServer);
        MQClientInstance instance = MQClientManager.getInstance().getOrCreateMQClientInstance(config);
        instances.add(instance);
        DefaultMQPushConsumerImpl consumer = new DefaultMQPushConsumerImpl(new DefaultMQPushConsumer(GROUP), null);
        consumer.setOffsetStore(used);
        instance.registerConsumer(GROUP, consumer);
        return instance;
    }

    private static OffsetStore newStore() {
        return new BillingConsumer().store(GROUP, Duration.ZERO);
    }

    private static OffsetStore wrap(OffsetStore wrapped) {
        return (OffsetStore) Proxy.newProxyInstance(
                OffsetStore.class.getClassLoader(),
                new Class<?>[] {OffsetStore.class},
                (proxy, method, arguments) -> method.invoke(wrapped, arguments));
    }
}
