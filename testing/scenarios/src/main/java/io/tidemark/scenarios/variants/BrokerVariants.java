package io.tidemark.scenarios.variants;

import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.safety.RawGroup;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Brokers whose release or settings differ from the usual ones in a way that concerns offsets. */
public final class BrokerVariants {

    private static final int FEW_MESSAGES = 5;

    /** How long a POP hides its messages before the kill. The broker delivers them again some seconds after that. */
    private static final Duration INVISIBLE = Duration.ofSeconds(5);

    private static final Duration REDELIVERY_TIMEOUT = Duration.ofSeconds(45);

    private BrokerVariants() {}

    public static List<SafetyScenario> all() {
        String oldest = Distribution.V4_9_3.version();
        return List.of(
                new SafetyScenario(
                        "recreated-" + oldest,
                        "on RocketMQ " + oldest + ", a topic is re-created, and the group's offsets are beyond its end",
                        AT_MOST_STOCK,
                        BrokerVariants::recreatedTopic),
                new SafetyScenario(
                        "transient-pool",
                        "with transientStorePoolEnable, the broker is killed just after a POP",
                        AT_MOST_STOCK,
                        BrokerVariants::transientPool),
                new SafetyScenario(
                        "printed-config",
                        "broker.conf has the empty brokerConfigPath that mqbroker -p prints",
                        NONE,
                        BrokerVariants::printedConfig));
    }

    /** Up to 4.9.3, a broker moves a pull beyond a queue's end to the queue's start. */
    private static Received recreatedTopic(Trial trial) throws Exception {
        Broker broker = trial.side().broker("broker", Distribution.V4_9_3, JavaRuntime.find(8));
        trial.begin(broker, MESSAGES, MESSAGES);
        broker.admin().deleteTopic(trial.side().topic());
        trial.side().createTopicAndGroup(broker);
        // A consumer that outlives the topic commits its old offsets when it shuts down.
        trial.group().commit(broker, MESSAGES);
        trial.group().send(broker, 15);
        trial.letPublish(broker);
        broker.stop();
        broker.start();
        return trial.finish(broker);
    }

    /** The POP's checkpoint is only in the process's memory at the kill. Messages count once they come back. */
    private static Received transientPool(Trial trial) throws Exception {
        Side side = trial.side();
        Broker broker = trial.install("broker");
        broker.set("timerWheelEnable", true);
        broker.set("transientStorePoolEnable", true);
        broker.set("transientStorePoolSize", 3);
        broker.set("commitCommitLogThoroughInterval", 2_500);
        broker.start();
        side.createTopicAndGroup(broker);
        trial.group().send(broker, FEW_MESSAGES);
        Set<Long> stored = trial.group().storedIn(broker);
        // A stock broker also skips if it writes its offset file between the POP and the kill.
        broker.awaitOffsetFlush();
        Report.requireEqual(
                "messages popped",
                broker.admin().pop(side.topic(), side.group(), INVISIBLE).size(),
                stored.size());
        trial.withPlugin(() -> Report.requireEqual(
                "Tidemark has the POP's offsets",
                Trial.holdsWithin(Duration.ofSeconds(30), () -> trial.isInTidemark(broker, FEW_MESSAGES)),
                true));
        broker.kill();

        broker.start();
        List<Long> deliveries = new ArrayList<>();
        Trial.holdsWithin(REDELIVERY_TIMEOUT, () -> {
            broker.admin()
                    .pop(side.topic(), side.group(), REDELIVERY_TIMEOUT)
                    .forEach(message -> deliveries.add(RawGroup.idOf(message)));
            return deliveries.containsAll(stored);
        });
        return new Received(stored, deliveries);
    }

    private static Received printedConfig(Trial trial) throws Exception {
        Broker broker = trial.install("broker");
        broker.set("brokerConfigPath", "");
        trial.begin(broker, MESSAGES, LATE);
        broker.kill();
        broker.start();
        return trial.finish(broker);
    }
}
