package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;

/**
 * A slow lite pull consumer has fetched all of an idle topic, and its backlog is skipped. Its pulls already ask for the target, while its
 * commits stay far below. The skip must outlast a restart of the broker, and take effect when the consumer is restarted.
 */
record LitePullSkip(Distribution release) implements ResetScenario {
    private static final long START = 10;
    private static final long END = 200;

    @Override
    public String name() {
        return "lite-pull-skip-" + release.version();
    }

    @Override
    public String description() {
        return "a slow lite pull consumer is skipped to the end of idle queues, and the broker restarts";
    }

    @Override
    public void run(Side side) throws Exception {
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        Subscription orders = Subscription.onNewBroker(side, release);
        Broker broker = orders.broker;
        orders.fillTo(END);
        orders.commit(START);
        try (LitePullApplication slow = orders.litePullConsumer()) {
            slow.slowDown();
            slow.subscribe();
            broker.process()
                    .await(
                            "the consumer commits",
                            () -> orders.offsetsAt(broker).values().stream().anyMatch(offset -> offset > START));
            orders.reset(END);
            // The consumer pulls at the target, and commits an old offset.
            Thread.sleep(Subscription.COMMIT_CYCLE.toMillis());
            broker.stop();
            broker.start();
            orders.awaitRegistered(slow.client);
            holdsWithin(
                    Subscription.COMMIT_CYCLE, () -> !orders.offsetsAt(broker).equals(allAt(END)));
        }
        LitePullApplication restarted = orders.litePullConsumer();
        restarted.subscribeAlone();
        orders.sendAndAwait(restarted::received);
        long skipped = Subscription.below(restarted.received(), END);
        orders.expect("the restarted consumer receives " + skipped + " of the skipped messages", skipped == 0);
    }
}
