package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A stuck consumer's backlog is skipped, and its fixed master stops. The consumer recovers, and reads that backlog from the slave. */
record SkipOnSlave(Distribution release) implements Scenario {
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
    public void run(Stage stage) throws Exception {
        stage.start(1);
        stage.sideBySide(this::run);
    }

    private boolean run(Side side) throws Exception {
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        List<Broker> members = new Replication.MasterAndSlave(false, release, Intervals.SHORT).installMembers(side);
        Broker master = members.get(0);
        Broker slave = members.get(1);
        master.start();
        Subscription orders = new Subscription(side, master, side.topic(), side.group());
        orders.fillTo(END);
        orders.commit(STUCK);
        slave.launch();
        slave.awaitStarted();
        orders.awaitAt(slave, STUCK);
        slave.awaitLogOf(master);
        slave.awaitConfigOf(master);
        slave.admin().register();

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
        return true;
    }
}
