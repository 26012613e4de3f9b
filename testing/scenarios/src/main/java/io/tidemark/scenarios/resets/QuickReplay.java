package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;

/**
 * A lite pull group replays an idle topic so quickly that it never commits another offset than its old one. Measures for how long
 * the broker doubts that commit, and kills the broker within that time.
 */
record QuickReplay(Distribution release) implements ResetScenario {
    private static final long TARGET = 150;
    private static final long END = 200;
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    @Override
    public String name() {
        return "quick-replay-" + release.version();
    }

    @Override
    public String description() {
        return "a lite pull group ends a replay at its old offset, and the broker is killed 5 s later";
    }

    @Override
    public void run(Side side) throws Exception {
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        Subscription orders = Subscription.onNewBroker(side, release);
        orders.fillTo(TARGET, END);
        orders.commit(END);
        LitePullApplication application = orders.litePullConsumer();
        application.subscribe();
        orders.broker.process().await("the consumer has all queues", () -> application.queues() == Traffic.QUEUES);

        replay(orders, application, 1);
        long startNanos = System.nanoTime();
        orders.expect("the end of the replay is stored", holdsWithin(DEADLINE, orders::isSettled));
        orders.stage
                .report()
                .note("%s: that took %.1f s".formatted(side.name(), (System.nanoTime() - startNanos) / 1e9));

        int received = replay(orders, application, 2);
        Thread.sleep(5_000);
        orders.broker.kill();
        orders.broker.start();
        orders.awaitRegistered(application.client);
        orders.sendAndAwait(application::received);
        orders.broker.process().await("the consumer commits the new messages", orders::isSettled);
        long repeats = Subscription.below(application.received(), END) - received;
        orders.expect(repeats + " messages come again after the kill", repeats == 0);
    }

    /** Returns the number of messages that the application has received by the end of its n-th replay. */
    private static int replay(Subscription orders, LitePullApplication application, int n) throws Exception {
        int received = n * (int) (END - TARGET) * Traffic.QUEUES;
        orders.reset(TARGET);
        orders.broker
                .process()
                .await("replay " + n, () -> application.received().size() >= received);
        return received;
    }
}
