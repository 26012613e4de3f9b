package io.tidemark.broker.host.resets;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.host.LoadedBroker;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.sync.table.RowNames;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.longpolling.PullRequestHoldService;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MessageStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Assigns resets in RocketMQ's real classes. */
@Tag("system")
class AssignedResetsTest {
    @Test
    void assignsAReplayOfEachKindOfTopic(@TempDir Path store) throws Exception {
        try (LoadedBroker broker = load(store)) {
            BrokerController controller = broker.controller();
            RocketMqConsumers consumers =
                    new RocketMqConsumers(controller, new RocketMqLog(controller, RocketMqVersion.current(), 0));
            for (String topic : List.of(
                    "orders", "%RETRY%billing", "%RETRY%billing_orders", "%RETRY%billing+orders", "%DLQ%billing")) {
                addMessage(controller.getMessageStore(), topic);
                String row = RowNames.of(topic, "billing");

                consumers.assign(row, Map.of(0, 0L, 1, 0L));
                consumers.endLongPolls(row, 0);

                assertThat(List.of(0, 1)).as(topic).allMatch(queueId -> consumers.isAssigned(row, queueId));
            }
        }
    }

    /** RocketMQ reads an assigned reset in two steps, and throws if a pull takes the reset between them. */
    @Test
    void wakesNoPullWhileRocketMqReadsTheReset(@TempDir Path store) throws Exception {
        try (LoadedBroker broker = load(store)) {
            BrokerController controller = broker.controller();
            AtomicBoolean isPullAwake = new AtomicBoolean();
            field(BrokerController.class, "pullRequestHoldService")
                    .set(controller, new PullRequestHoldService(controller) {
                        @Override
                        public void notifyMessageArriving(String topic, int queueId, long maxOffset) {
                            isPullAwake.set(true);
                        }
                    });
            @SuppressWarnings("unchecked")
            Map<String, Map<Integer, Long>> assigned = (Map<String, Map<Integer, Long>>)
                    field(ConsumerOffsetManager.class, "resetOffsetTable").get(controller.getConsumerOffsetManager());
            assigned.put("orders@billing", new TakenByPull(isPullAwake));
            RocketMqConsumers consumers =
                    new RocketMqConsumers(controller, new RocketMqLog(controller, RocketMqVersion.current(), 0));
            consumers.assign("orders@billing", Map.of(0, 0L));

            consumers.endLongPolls("orders@billing", 0);

            assertThat(isPullAwake).isTrue();
        }
    }

    /** The assigned resets of a row, each of which a woken pull takes just after it has been found. */
    @SuppressWarnings("serial") // never serialized
    private static final class TakenByPull extends ConcurrentHashMap<Integer, Long> {
        private final AtomicBoolean isPullAwake;

        TakenByPull(AtomicBoolean isPullAwake) {
            this.isPullAwake = isPullAwake;
        }

        @Override
        public boolean containsKey(Object queueId) {
            return isPullAwake.get() ? remove(queueId) != null : super.containsKey(queueId);
        }
    }

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static LoadedBroker load(Path store) throws Exception {
        Properties conf = new Properties();
        conf.putAll(Map.of(
                "brokerIP1", "127.0.0.1",
                "namesrvAddr", "127.0.0.1:1",
                "mappedFileSizeCommitLog", "65536",
                "enableCompaction", "false"));
        return new LoadedBroker(store, conf);
    }

    /** RocketMQ wakes requests only for a queue that has a message to deliver. */
    private static void addMessage(MessageStore store, String topic) throws Exception {
        store.getQueueStore()
                .putMessagePositionInfoWrapper(new DispatchRequest(topic, 0, 0, 100, 0, 1, 0, null, null, 0, 0, null));
        assertThat(store.getMaxOffsetInQueue(topic, 0)).isEqualTo(1);
    }
}
