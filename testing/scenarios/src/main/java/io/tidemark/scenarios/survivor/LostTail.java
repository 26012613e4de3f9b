package io.tidemark.scenarios.survivor;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.client.HistoryQuery;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.ReportedLosses;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.survivor.GroupConsumer.Kind;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Consumers read messages that the next master never gets, and outlive the failover. That master then stores twice as many new
 * messages. Counts are by message body.
 */
record LostTail(String name, String description, Promotion promotion, Distribution release, Variant variant)
        implements Scenario {
    /** The number of messages per queue that the next master lacks. */
    private static final int LOST = 25;

    private static final List<String> SUSPENDED = List.of("push", "orderly", "broadcasting", "lite-pull", "replaced");
    private static final Pattern SKIPS = Pattern.compile("^survivors: .* skips=(\\d+) ");

    enum Promotion {
        ELECTION,
        RESTART,
        POWER_CUT;

        Failover of(Trial trial, Replication.Controller controller, Distribution release) throws IOException {
            return switch (this) {
                case ELECTION -> Failover.elected(trial, controller);
                case RESTART -> Failover.restarted(trial, release);
                case POWER_CUT -> Failover.shortened(trial, release);
            };
        }
    }

    enum Variant {
        DEFAULT,
        CLIENT_SIDE_RESETS,
        TIDEMARK_DOWN,
        OBSERVER
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller =
                new Replication.Controller(new FreePorts().next(Installation.HOST), true, release, Intervals.DEFAULT);
        stage.start(1, Distribution.V5_5, promotion == Promotion.ELECTION ? controller.nameServerSettings() : Map.of());
        stage.allow("short-log", "stalled-slave");
        if (promotion == Promotion.POWER_CUT) {
            // The broker is so new that the cut can take all of its checkpoints.
            stage.allow("other-log");
        }
        Sides<Map<String, Tally>> groups = stage.sideBySide(side -> {
            side.setForPlugin("tidemarkMode", variant == Variant.OBSERVER ? "observe" : "full");
            Trial trial = new Trial(side);
            return run(trial, promotion.of(trial, controller, release));
        });
        groups.stock()
                .keySet()
                .forEach(group ->
                        check(stage.report(), group, groups.map(all -> Objects.requireNonNull(all.get(group)))));
    }

    private void check(Report report, String group, Sides<Tally> tallies) {
        int stock = tallies.stock().skipped();
        if (SUSPENDED.contains(group)) {
            report.require("%s: stock skipped %d".formatted(group, stock), stock == LOST * Traffic.QUEUES);
        }
        if (variant == Variant.OBSERVER) {
            report.require(
                    group + ": the observer's group did as stock's",
                    tallies.plugin().equals(tallies.stock()));
        } else {
            report.compare(name + ", " + group, tallies);
            report.require(
                    "%s: %d repeated".formatted(group, tallies.plugin().duplicates()),
                    tallies.plugin().duplicates() == 0);
        }
    }

    private Map<String, Tally> run(Trial trial, Failover failover) throws Exception {
        Side side = trial.side();
        if (variant == Variant.CLIENT_SIDE_RESETS) {
            failover.brokers().forEach(broker -> broker.set("useServerSideResetOffset", false));
        }
        failover.begin();
        ReportedLosses.expect(side, "skipping-consumers", "lost-tail");
        Broker old = failover.brokers().get(0);
        side.stage().nameServer().awaitMaster(side.topic(), old);
        Groups groups = new Groups(side, release);
        List<GroupConsumer> suspended = new ArrayList<>();
        suspended.add(groups.start("push", Kind.PUSH));
        suspended.add(groups.start("orderly", Kind.ORDERLY));
        suspended.add(groups.start("broadcasting", Kind.BROADCASTING));
        suspended.add(groups.start("lite-pull", Kind.LITE_PULL));
        GroupConsumer replaced = groups.start("replaced", Kind.PUSH);
        suspended.add(replaced);
        // What these skip on a stock broker depends on when they return.
        List<GroupConsumer> busy = new ArrayList<>();
        if (variant != Variant.OBSERVER) {
            groups.start("running", Kind.PUSH);
            busy.add(groups.start("busy", Kind.PUSH));
            busy.add(groups.start("busy-orderly", Kind.ORDERLY));
        }
        for (GroupConsumer consumer : groups.all()) {
            groups.awaitEnd(consumer, old);
        }

        Set<Long> expected = readLostMessages(trial, failover, groups, busy);
        suspended.forEach(GroupConsumer::suspend);
        if (variant == Variant.TIDEMARK_DOWN && side.hasPlugin()) {
            trial.allow(TIMED_OUT_LOAD);
            trial.tidemark().cluster().killAll();
        }
        Broker master = failover.failOver();
        trial.group().send(master, 2 * LOST);
        busy.forEach(GroupConsumer::unblock);

        // Its last commit has the old offset, which its successor must not get.
        boolean protects = side.hasPlugin() && variant != Variant.OBSERVER;
        groups.awaitOffset(replaced, master, protects ? MESSAGES : MESSAGES + LOST);
        replaced.commit();
        replaced.close();
        replaced.start();
        suspended.forEach(GroupConsumer::resume);
        // A stock broker may have moved a running consumer past all messages so far.
        groups.awaitEnd(replaced, master);
        trial.group().send(master, 1);
        for (GroupConsumer consumer : groups.all()) {
            groups.awaitEnd(consumer, master);
        }
        expected.addAll(groups.stored(master));
        Map<String, Tally> tallies = groups.tallies(expected);
        trial.withPlugin(() -> checkCount(trial, master, groups.all().size()));
        groups.all().forEach(GroupConsumer::close);
        return tallies;
    }

    /** Returns the ids of all messages so far. The busy consumers have only cached the lost ones. */
    private static Set<Long> readLostMessages(Trial trial, Failover failover, Groups groups, List<GroupConsumer> busy)
            throws Exception {
        Broker old = failover.brokers().get(0);
        busy.forEach(GroupConsumer::block);
        trial.side().meet();
        failover.loseFollowingMessages();
        trial.group().send(old, LOST);
        for (GroupConsumer consumer : groups.all()) {
            if (busy.contains(consumer)) {
                Tidemark.awaitValue("the cache of " + consumer.group(), consumer::cached, (long) LOST * Traffic.QUEUES);
            } else {
                groups.awaitEnd(consumer, old);
            }
        }
        return groups.stored(old);
    }

    private void checkCount(Trial trial, Broker master, int groups) throws Exception {
        long counted = Long.parseLong(master.admin().runtimeInfo().getOrDefault("tidemarkSkipsAvoided", "-1"));
        long perGroup = LOST * Traffic.QUEUES;
        trial.report()
                .require(
                        "tidemarkSkipsAvoided is " + counted,
                        counted >= SUSPENDED.size() * perGroup && counted <= groups * perGroup);
        if (variant == Variant.TIDEMARK_DOWN) {
            trial.tidemark().cluster().start();
        }
        trial.check(
                "the broker's history has that number",
                () ->
                        Tidemark.awaitValue(
                                "the skips in the history",
                                () -> trial
                                        .tidemark()
                                        .client()
                                        .history()
                                        .events(HistoryQuery.ofBroker(master.name()))
                                        .items()
                                        .stream()
                                        .flatMap(event ->
                                                SKIPS.matcher(event.reason()).results())
                                        .mapToLong(skips -> Long.parseLong(skips.group(1)))
                                        .sum(),
                                counted));
    }
}
