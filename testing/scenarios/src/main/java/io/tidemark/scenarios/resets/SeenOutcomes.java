package io.tidemark.scenarios.resets;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.util.List;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;

/** Resets whose outcome a broker could only guess. The description of the group must say what the broker has seen. */
record SeenOutcomes(Distribution release) implements ResetScenario {
    private static final long TARGET = 20;
    private static final long MIDDLE = 80;
    private static final long END = 100;

    @Override
    public String name() {
        return "seen-outcomes-" + release.version();
    }

    @Override
    public String description() {
        return "what is said of a reset after a replay, of an unread topic, after a late seek, and of a failing listener";
    }

    @Override
    public void run(Side side) throws Exception {
        Subscription orders = Subscription.onNewBroker(side, release);
        replays(orders);
        // A lite pull consumer of 5.5 cannot read from 4.9, and request 220 reaches a consumer that does not pull.
        if (release != Distribution.V4_9) {
            seeksLate(orders.beside("sought"));
            keepsFailing(orders.beside("failing"));
        }
    }

    private static void replays(Subscription orders) throws Exception {
        Subscription unread = new Subscription(orders.side, orders.broker, "unread-" + orders.topic, orders.group);
        for (Subscription subscription : List.of(orders, unread)) {
            subscription.fillTo(TARGET, END);
            subscription.commit(END);
        }
        orders.reset(TARGET);
        orders.awaitAt(orders.broker, TARGET);
        try (CountingConsumer consumer = orders.pushConsumer()) {
            consumer.client.start();
            orders.awaitAt(orders.broker, END);
            new Operator(orders)
                    .checkDescription("got the messages again from offset 20, and has committed 320 of those 320");
            if (orders.side.hasPlugin()) {
                unread.reset(TARGET);
                new Operator(unread).checkDescription("do not read this topic");
            }
        }
    }

    private static void seeksLate(Subscription orders) throws Exception {
        orders.fillTo(TARGET, END);
        orders.commit(MIDDLE);
        orders.reset(TARGET);
        orders.awaitAt(orders.broker, TARGET);
        try (LitePullApplication job = orders.litePullConsumer()) {
            job.assignWithoutPolling(orders.broker);
            orders.broker.process().await("the job has asked for its offsets", () -> job.queues() == Traffic.QUEUES);
            Thread.sleep(500);
            job.seek(MIDDLE);
            job.startPolling();
            orders.awaitAt(orders.broker, END);
            orders.expect(
                    "the job receives no message before its seek", Subscription.below(job.received(), MIDDLE) == 0);
            new Operator(orders).checkDescription("then chose its own offset, 80");
        }
    }

    private static void keepsFailing(Subscription orders) throws Exception {
        orders.fillTo(END);
        orders.commit(TARGET);
        try (CountingConsumer consumer = orders.pushConsumer()) {
            consumer.client.registerMessageListener((MessageListenerOrderly)
                    (messages, context) -> ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT);
            orders.startWithFullCache(consumer, 1);
            orders.reset(END);
            new Operator(orders).checkDescription("still commits its old offset, 20");
            // The advice to restart comes only when the offset has not moved for a minute.
            Thread.sleep(Duration.ofMinutes(1).toMillis());
            new Operator(orders)
                    .checkDescription("or keeps failing one, restart the consumer, which then starts from offset 100");
        }
    }
}
