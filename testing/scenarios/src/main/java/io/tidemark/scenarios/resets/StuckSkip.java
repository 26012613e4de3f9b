package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A stuck consumer's backlog is skipped, and the broker restarts before the consumer has picked that up. The consumer's old commit then
 * arrives before the broker has loaded the reset, and must not cancel it.
 *
 * @param loadsLate whether the load comes only after {@code tidemarkAttachTimeoutMillis}
 * @param byMqadmin whether the skip is made at the broker, and not in Tidemark
 */
record StuckSkip(Distribution release, boolean loadsLate, boolean byMqadmin) implements Scenario {
    private static final long STUCK = 10;
    private static final long END = 200;

    /** With a client-side reset, the client pauses 10 s for each of these topics before it gets to the one that is checked. */
    private static final int EARLIER_TOPICS = 3;

    @Override
    public String name() {
        return "stuck-skip-" + (loadsLate ? "late-" : "") + (byMqadmin ? "mqadmin-" : "") + release.version();
    }

    @Override
    public String description() {
        return "a stuck consumer's backlog is skipped" + (byMqadmin ? " with mqadmin" : "")
                + ", and the broker restarts with a " + (loadsLate ? "timed-out" : "slow") + " load";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        if (loadsLate) {
            stage.allow(PluginWarning.TIMED_OUT_LOAD, "late-load");
        }
        stage.sideBySide(this::run);
    }

    private boolean run(Side side) throws Exception {
        if (!loadsLate) {
            side.setForPlugin("tidemarkAttachTimeoutMillis", 60_000);
        }
        Subscription orders = Subscription.onNewBroker(side, release);
        orders.fillTo(END);
        orders.commit(STUCK);
        List<Subscription> earlier = release == Distribution.V4_9 ? earlierTopics(orders) : List.of();
        CountingConsumer stuck = startStuck(orders, earlier);

        for (Subscription other : earlier) {
            other.reset(1);
            if (side.hasPlugin()) {
                other.awaitAt(orders.broker, 1);
            }
        }
        Operator operator = new Operator(orders);
        if (byMqadmin) {
            operator.resetAtBroker(END, -1);
        } else {
            orders.reset(END);
        }
        if (side.hasPlugin()) {
            orders.awaitAt(orders.broker, END);
        }
        if (earlier.isEmpty()) {
            operator.checkDescription("A reset is waiting");
        }
        restartBeforeLoad(orders, stuck);
        if (side.hasPlugin()) {
            holdsWithin(
                    Subscription.COMMIT_CYCLE, () -> !orders.offsetsInTidemark().equals(allAt(END)));
            Map<Integer, Long> stored = orders.offsetsInTidemark();
            orders.expect(
                    "after the load, Tidemark has " + stored.values() + " for a skip to " + END,
                    stored.equals(allAt(END)));
            if (earlier.isEmpty()) {
                operator.checkDescription("A reset is waiting");
            }
        }

        // Before its listener is released, so that the consumer cannot pull once more.
        stuck.client.shutdown();
        stuck.close();
        CountingConsumer restarted = orders.pushConsumer();
        for (Subscription other : earlier) {
            restarted.client.subscribe(other.topic, "*");
        }
        restarted.client.start();
        orders.sendAndAwait(restarted::received);
        orders.broker.process().await("the consumer commits the new messages", orders::isSettled);
        long skipped = Subscription.below(restarted.received(), END);
        orders.expect("the restarted consumer receives " + skipped + " of the skipped messages", skipped == 0);
        operator.checkDescription("The reset was followed");
        return true;
    }

    private static List<Subscription> earlierTopics(Subscription orders) throws Exception {
        List<Subscription> topics = new ArrayList<>();
        for (int i = 0; i < EARLIER_TOPICS; i++) {
            Subscription other = new Subscription(orders.side, orders.broker, orders.topic + i, orders.group);
            other.fillTo(1);
            other.commit(0);
            topics.add(other);
        }
        return topics;
    }

    /** Returns once the consumer's cache is full, so that it sends no more pulls. */
    private static CountingConsumer startStuck(Subscription orders, List<Subscription> others) throws Exception {
        CountingConsumer consumer = orders.pushConsumer();
        for (Subscription other : others) {
            consumer.client.subscribe(other.topic, "*");
        }
        consumer.blockOn(message -> true);
        orders.startWithFullCache(consumer, others.size() + 1);
        return consumer;
    }

    private void restartBeforeLoad(Subscription orders, CountingConsumer stuck) throws Exception {
        Broker broker = orders.broker;
        boolean hasPlugin = orders.side.hasPlugin();
        broker.stop();
        if (hasPlugin) {
            orders.stage.tidemark().cluster().pauseAll();
        }
        broker.launch();
        broker.awaitStarted();
        orders.awaitRegistered(stuck.client);
        if (hasPlugin && loadsLate) {
            broker.process()
                    .await(
                            "the load times out",
                            () -> broker.pluginWarnings().stream()
                                    .anyMatch(warning -> warning.kind().equals(PluginWarning.TIMED_OUT_LOAD)));
        }
        // A broker may drop the old commit, so the table need not show its arrival.
        holdsWithin(Subscription.COMMIT_CYCLE, () -> orders.offsetsAt(broker).equals(allAt(STUCK)));
        orders.stage
                .report()
                .note(orders.side.name() + ": the restarted broker has "
                        + orders.offsetsAt(broker).values());
        if (hasPlugin) {
            orders.stage.tidemark().cluster().resumeAll();
            broker.awaitAttachedIfConfigured();
        }
    }
}
