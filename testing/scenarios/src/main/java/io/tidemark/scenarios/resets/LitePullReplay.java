package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A slow lite pull group is reset, and its consumers are restarted cleanly seconds later. Their clients have fetched up to the old offsets
 * again by then, and commit those at the shutdown, although the application has barely begun the replay.
 */
record LitePullReplay(Distribution release) implements ResetScenario {
    private static final long TARGET = 100;
    private static final long END = 200;
    private static final Duration RESTART_DELAY = Duration.ofSeconds(2);
    private static final Duration REPLAY_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public String name() {
        return "lite-pull-replay-" + release.version();
    }

    @Override
    public String description() {
        return "a slow lite pull group is reset, and its consumers are restarted one by one 2 s later";
    }

    @Override
    public void run(Side side) throws Exception {
        Subscription orders = Subscription.onNewBroker(side, release);
        orders.fillTo(TARGET, END);
        orders.commit(END);
        List<LitePullApplication> first = List.of(orders.litePullConsumer(), orders.litePullConsumer());
        for (LitePullApplication application : first) {
            application.slowDown();
            application.subscribe();
        }
        orders.broker
                .process()
                .await(
                        "the consumers share the queues",
                        () -> first.stream()
                                .allMatch(application -> application.queues() == Traffic.QUEUES / first.size()));
        new Operator(orders).checkNeedsRisk("--to-offset=" + TARGET);

        side.meet();
        orders.reset(TARGET);
        Thread.sleep(RESTART_DELAY.toMillis());
        List<LitePullApplication> all = new ArrayList<>(first);
        for (LitePullApplication application : first) {
            application.close();
            LitePullApplication successor = orders.litePullConsumer();
            successor.subscribe();
            all.add(successor);
            orders.awaitRegistered(successor.client);
        }
        holdsWithin(REPLAY_TIMEOUT, () -> missing(all) == 0);
        int missing = missing(all);
        orders.expect(
                "%d of the replay's %d messages are missing".formatted(missing, (END - TARGET) * Traffic.QUEUES),
                missing == 0);
    }

    private static int missing(List<LitePullApplication> applications) {
        return Subscription.missing(
                applications.stream().flatMap(each -> each.received().stream()).toList(), TARGET, END);
    }
}
