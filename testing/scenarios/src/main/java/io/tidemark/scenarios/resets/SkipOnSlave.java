package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import java.util.concurrent.CompletableFuture;

/** A stuck consumer's backlog is skipped, and its fixed master stops. The consumer recovers, and reads that backlog from the slave. */
record SkipOnSlave(Distribution release) implements ResetScenario {
    private static final long STUCK = 10;
    private static final long END = 200;

    @Override
    public String name() {
        return "skip-on-slave-" + release.version();
    }

    @Override
    public String description() {
        return "a consumer reads its skipped backlog from the slave, and the returning master says that it cannot tell";
    }

    @Override
    public void run(Side side) throws Exception {
        FixedPair pair = FixedPair.startMaster(side, release);
        Broker master = pair.master();
        Broker slave = pair.slave();
        Subscription orders = pair.orders();
        orders.fillTo(END);
        orders.commit(STUCK);
        pair.startSlave();
        pair.awaitSlaveAt(STUCK);

        CompletableFuture<Boolean> recovered = new CompletableFuture<>();
        CountingConsumer consumer = orders.pushConsumer();
        try {
            consumer.blockOn(message -> !recovered.join());
            orders.startWithFullCache(consumer, 1);
            orders.reset(END);
            orders.awaitAt(master, END);
            master.stop();
        } finally {
            recovered.complete(true);
        }
        slave.process()
                .await(
                        "the consumer reads from the slave",
                        () -> Subscription.missing(consumer.received(), STUCK, END) == 0);

        master.start();
        orders.awaitRegistered(consumer.client);
        orders.expect("the hold ends", holdsWithin(Subscription.DELIVERY_TIMEOUT, orders::isSettled));
        new Operator(orders).checkDescription("It is unknown whether the reset had an effect");
    }
}
