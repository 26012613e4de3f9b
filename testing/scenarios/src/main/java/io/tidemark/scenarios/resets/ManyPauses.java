package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;
import static java.util.stream.Collectors.toMap;

import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.common.MixAll;

/**
 * Three topics are reset on two brokers of RocketMQ 4.9, with no fault. The Java client pauses 10 s for each broker and topic, one after
 * another, and commits its old offsets meanwhile. That is no lost reset.
 */
record ManyPauses() implements Scenario {
    private static final int BROKERS = 2;
    private static final int TOPICS = 3;
    private static final long END = 20;

    /** With the retry topic, the client pauses eight times. On two cores its requests time out meanwhile, which doubles each pause. */
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(5);

    /**
     * If the Java client rebalances while it handles a reset request, it can start two pull loops for a queue, also on stock. Both then get each
     * message at once. A repeat that a broker causes comes after one of the client's pauses, or with a line in the broker's log.
     */
    private static final Duration TWIN_LOOPS = Duration.ofSeconds(5);

    private record Delivery(String message, Instant time) {}

    @Override
    public String name() {
        return "many-pauses-" + Distribution.V4_9.version();
    }

    @Override
    public String description() {
        return "three topics are reset on two brokers, and the consumers' long pause raises no alarm";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        stage.sideBySide(ManyPauses::run);
    }

    private static boolean run(Side side) throws Exception {
        Stage stage = side.stage();
        String group = side.group();
        List<Broker> brokers = new ArrayList<>();
        List<Subscription> subscriptions = new ArrayList<>();
        for (int i = 0; i < BROKERS; i++) {
            Broker broker = side.broker(
                    "broker" + i, "broker" + i + "-" + side.name(), Distribution.V4_9, JavaRuntime.current());
            broker.start();
            brokers.add(broker);
            for (int topic = 0; topic < TOPICS; topic++) {
                Subscription subscription = new Subscription(side, broker, side.topic() + topic, group);
                subscription.fillTo(END);
                subscription.commit(END);
                subscriptions.add(subscription);
            }
            broker.admin().commit(MixAll.getRetryTopic(group), group, 0, 0);
        }
        Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();
        startConsumers(subscriptions, deliveries);

        if (side.hasPlugin()) {
            new OperatorTools(stage)
                    .tidemark("offsets", "reset", "--group", group, "--all-topics", "--to-earliest", "--execute");
        } else {
            for (Subscription subscription : subscriptions) {
                subscription.reset(0);
            }
        }
        long messages = END * Traffic.QUEUES * subscriptions.size();
        AtomicBoolean hadCause = new AtomicBoolean();
        boolean ended = holdsWithin(REPLAY_TIMEOUT, Duration.ofMillis(500), () -> {
            if (side.hasPlugin() && stage.tidemark().hasLostReset(group)) {
                hadCause.set(true);
            }
            return firstTimes(deliveries).size() == messages && areSettled(subscriptions);
        });
        Map<String, Instant> first = firstTimes(deliveries);
        long late = deliveries.stream()
                .filter(delivery -> delivery.time().minus(TWIN_LOOPS).isAfter(first.get(delivery.message())))
                .count();
        Subscription any = subscriptions.get(0);
        any.expect(
                "%d of %d messages are replayed, with %d repeats, and %d by the client's own second pull loops"
                        .formatted(first.size(), messages, late, deliveries.size() - first.size() - late),
                first.size() == messages && late == 0);
        if (side.hasPlugin()) {
            any.expect("the consumers commit the ends, and no reset holds them", ended);
            any.expect("the group never has the cause reset-lost", !hadCause.get());
            long events = stage.tidemark().events(group).stream()
                    .filter(event -> event.reason().contains("reset lost"))
                    .count();
            any.expect("the history has " + events + " events of a lost reset", events == 0);
            long lines = brokers.stream()
                    .flatMap(broker -> broker.log().stream())
                    .filter(line -> line.contains("has ignored the reset") || line.contains("has missed the reset"))
                    .count();
            any.expect(
                    "the brokers log " + lines + " times that a consumer has ignored or missed the reset", lines == 0);
        }
        return true;
    }

    private static Map<String, Instant> firstTimes(Queue<Delivery> deliveries) {
        return deliveries.stream().collect(toMap(Delivery::message, Delivery::time, (first, later) -> first));
    }

    /** Starts two consumers of all topics, and waits until each has the queues of one broker. */
    @SuppressWarnings("deprecation") // the client has no other way to its offsets
    private static void startConsumers(List<Subscription> subscriptions, Queue<Delivery> deliveries) throws Exception {
        Subscription first = subscriptions.get(0);
        List<String> topics =
                subscriptions.stream().map(each -> each.topic).distinct().toList();
        List<CountingConsumer> consumers = new ArrayList<>();
        for (int i = 0; i < BROKERS; i++) {
            CountingConsumer consumer = first.pushConsumer();
            for (String topic : topics) {
                consumer.client.subscribe(topic, "*");
            }
            // Ids are unique only within one topic of one broker.
            consumer.client.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                messages.forEach(message -> deliveries.add(
                        new Delivery(context.getMessageQueue() + " " + message.getQueueOffset(), Instant.now())));
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
            consumers.add(consumer);
            consumer.client.start();
        }
        first.broker
                .process()
                .await(
                        "the consumers share the queues",
                        () -> consumers.stream()
                                .allMatch(consumer -> topics.stream()
                                        .allMatch(topic -> consumer.client
                                                        .getOffsetStore()
                                                        .cloneOffsetTable(topic)
                                                        .size()
                                                == Traffic.QUEUES)));
    }

    private static boolean areSettled(List<Subscription> subscriptions) throws IOException, TidemarkException {
        for (Subscription subscription : subscriptions) {
            if (!subscription.isSettled()) {
                return false;
            }
        }
        return true;
    }
}
