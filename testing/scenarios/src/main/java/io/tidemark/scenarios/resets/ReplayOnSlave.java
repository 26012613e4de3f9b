package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import java.time.Duration;
import java.util.List;

/** A stopped group is reset, and first runs on the slave while its fixed master is down. The returning master must not replay again. */
record ReplayOnSlave(Distribution release) implements ResetScenario {
    private static final long TARGET = 100;
    private static final long END = 200;

    /** A slave passes commits on once its master has been silent for 2 s. */
    private static final Duration PASS_ON_TIME = Duration.ofSeconds(4);

    @Override
    public String name() {
        return "replay-on-slave-" + release.version();
    }

    @Override
    public String description() {
        return "a stopped group is reset and replays on the slave, and then the fixed master returns";
    }

    @Override
    public void run(Side side) throws Exception {
        FixedPair pair = FixedPair.startMaster(side, release);
        Broker master = pair.master();
        Broker slave = pair.slave();
        Subscription orders = pair.orders();
        orders.fillTo(TARGET, END);
        orders.commit(END);
        pair.startSlave();
        orders.reset(TARGET);
        orders.awaitAt(master, TARGET);
        pair.awaitSlaveAt(TARGET);
        master.stop();

        List<CountingConsumer> consumers = List.of(orders.pushConsumer(), orders.pushConsumer());
        for (CountingConsumer consumer : consumers) {
            consumer.client.start();
        }
        slave.process()
                .await(
                        "the replay on the slave",
                        () -> Subscription.missing(Subscription.receivedBy(consumers), TARGET, END) == 0);
        orders.awaitAt(slave, END);
        if (side.hasPlugin()) {
            holdsWithin(PASS_ON_TIME, () -> orders.offsetsInTidemark().equals(allAt(END)));
        }
        // Consumers that start together repeat some messages in their first rebalances.
        long before = Subscription.below(Subscription.receivedBy(consumers), END);

        master.start();
        for (CountingConsumer consumer : consumers) {
            orders.awaitRegistered(consumer.client);
        }
        orders.sendAndAwait(() -> Subscription.receivedBy(consumers));
        master.process().await("the consumers commit the new messages, and no reset holds them", orders::isSettled);
        long repeats = Subscription.below(Subscription.receivedBy(consumers), END) - before;
        orders.expect(repeats + " messages come again after the master's return", repeats == 0);
    }
}
