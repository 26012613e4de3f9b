package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Resets after which a hold could last for ever: the group changes its kind of consumer, or no further message arrives. */
record EndingHolds(Distribution release) implements ResetScenario {
    private static final long STUCK = 10;
    private static final long END = 200;
    private static final Duration DEADLINE = Duration.ofSeconds(35);

    @Override
    public String name() {
        return "ending-holds-" + release.version();
    }

    @Override
    public String description() {
        return "a reset ends after a switch to POP, a lite pull consumer's full cache, and two resets of an idle topic";
    }

    @Override
    public void run(Side side) throws Exception {
        Broker broker = side.broker("broker", release, JavaRuntime.current());
        // POP needs the timer.
        broker.set("timerWheelEnable", true);
        broker.start();
        Subscription orders = new Subscription(side, broker, side.topic(), side.group());
        popsAfterPush(orders);
        drainsItsCache(orders.beside("cached"));
        isResetTwice(orders.beside("twice"));
    }

    private static void popsAfterPush(Subscription orders) throws Exception {
        orders.fillTo(END);
        orders.commit(STUCK);
        CountingConsumer stuck = orders.pushConsumer();
        stuck.blockOn(message -> true);
        orders.startWithFullCache(stuck, 1);
        orders.reset(END);
        Thread.sleep(Subscription.COMMIT_CYCLE.toMillis());
        stuck.client.shutdown();
        stuck.close();

        long end = END + 25;
        orders.fillTo(end);
        List<Long> received = new ArrayList<>();
        orders.broker.process().await("the group pops the new messages", () -> {
            received.addAll(orders.pop());
            return Subscription.missing(received, END, end) == 0;
        });
        orders.expect(
                "the offsets follow a POP group that had a push consumer", holdsWithin(DEADLINE, orders::isSettled));
        orders.broker.admin().queryOffset(orders.topic, orders.group, 0);
        int repeats = orders.pop().size();
        orders.expect("a POP after a query repeats " + repeats + " messages", repeats == 0);
    }

    private static void drainsItsCache(Subscription orders) throws Exception {
        orders.fillTo(END);
        orders.commit(STUCK);
        try (LitePullApplication slow = orders.litePullConsumer()) {
            slow.client.setPullThresholdForQueue(1);
            slow.slowDown();
            slow.subscribe();
            orders.broker
                    .process()
                    .await("the consumer has begun", () -> !slow.received().isEmpty());
            orders.reset(END);
            slow.speedUp();
            orders.expect(
                    "the skip of a lite pull consumer with a full cache ends without a new message",
                    holdsWithin(DEADLINE, orders::isSettled));
            new Operator(orders).checkDescription("The reset was followed");
        }
    }

    /** The client indexes its cache by offset. After it has fetched messages twice, it can commit one of them for ever. */
    private static void isResetTwice(Subscription orders) throws Exception {
        orders.fillTo(50, 150, END);
        orders.commit(END);
        try (LitePullApplication application = orders.litePullConsumer()) {
            application.subscribe();
            orders.broker.process().await("the consumer has all queues", () -> application.queues() == Traffic.QUEUES);
            application.slowDown();
            orders.reset(150);
            orders.broker
                    .process()
                    .await(
                            "the first replay has begun",
                            () -> !application.received().isEmpty());
            Thread.sleep(1_000);
            orders.broker.admin().resetByTime(orders.topic, orders.group, orders.timeOf(50));
            Thread.sleep(1_000);
            application.speedUp();
            orders.broker
                    .process()
                    .await("the second replay", () -> Subscription.missing(application.received(), 50, END) == 0);
            Thread.sleep(Subscription.COMMIT_CYCLE.toMillis());
            boolean follows =
                    holdsWithin(DEADLINE, () -> orders.offsetsAt(orders.broker).equals(application.commits()));
            orders.expect(
                    "after two resets, the consumer commits %s, and the broker has %s"
                            .formatted(
                                    application.commits().values(),
                                    orders.offsetsAt(orders.broker).values()),
                    follows);
        }
    }
}
