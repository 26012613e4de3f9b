package io.tidemark.scenarios.survivor;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.lag.OfferedCommands;
import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.survivor.GroupConsumer.Kind;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Consumers skip messages after an observer's failover. The operator runs the commands that the report prints.
 *
 * @param hasEmptyQueue whether one queue is empty on the next master, so that its skip begins at offset 0
 */
record SkipReplay(String name, LostTail.Promotion promotion, Distribution release, boolean hasEmptyQueue)
        implements Scenario {
    /** The number of messages per queue that the next master lacks. */
    private static final int LOST = 5;

    @Override
    public String description() {
        return "the report of a pilot names the skipped messages, and one command delivers them or offers a reset";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.withDefaultIntervals(release);
        stage.start(1, release, promotion == LostTail.Promotion.ELECTION ? controller.nameServerSettings() : Map.of());
        stage.allow("short-log", "stalled-slave", "other-log");
        Side side = stage.side(BrokerKind.PLUGIN);
        side.setForPlugin("tidemarkMode", "observe");
        Trial trial = new Trial(side);
        Failover failover = promotion.of(trial, controller, release);
        failover.begin();
        Broker old = failover.brokers().get(0);
        if (hasEmptyQueue) {
            old.admin().createTopic(side.topic(), Traffic.QUEUES + 1);
        }
        stage.nameServer().awaitMaster(side.topic(), old);
        Groups groups = new Groups(side, release);
        GroupConsumer push = groups.start("push", Kind.PUSH);
        groups.start("orderly", Kind.ORDERLY);
        GroupConsumer pull = groups.start("lite-pull", Kind.LITE_PULL);
        awaitEnd(groups, old);

        failover.loseFollowingMessages();
        Set<Long> added = new HashSet<>();
        send(trial, old, LOST, added);
        awaitEnd(groups, old);
        awaitDelivery(groups, old, added);
        groups.all().forEach(GroupConsumer::suspend);
        Broker master = failover.failOver();
        send(trial, master, 2 * LOST, added);
        groups.all().forEach(GroupConsumer::resume);
        awaitEnd(groups, master);
        awaitDelivery(groups, master, hasEmptyQueue ? Set.of(Collections.max(added)) : Set.of());

        Set<Long> expected = groups.stored(master);
        expected.addAll(added);
        int skipped = LOST * (Traffic.QUEUES + (hasEmptyQueue ? 1 : 0));
        for (GroupConsumer consumer : groups.all()) {
            long missing = expected.stream()
                    .filter(id -> !consumer.deliveries().contains(id))
                    .count();
            stage.report().require(consumer.group() + " has skipped " + missing, missing == skipped);
        }

        OperatorTools tools = new OperatorTools(stage);
        stage.report().check("the report begins with the skips, and the history has their offsets", () -> {
            awaitReport(tools, "Consumers never received " + 3 * skipped + " messages");
            String range = "queue 0, offsets " + Trial.MESSAGES + " to " + (Trial.MESSAGES + LOST - 1);
            for (String command : List.of("brokers report", "offsets history --group " + pull.group())) {
                String printed = run(tools, command).replaceAll("\\s+", " ");
                requireEqual("'" + range + "' in " + printed, printed.contains(range), true);
            }
        });
        stage.report().check("a push group gets each skipped message once, from two runs at once and a third", () -> {
            int before = push.deliveries().size();
            String redeliver = "tidemark redeliver --group " + push.group() + " --execute 2>&1";
            stage.report()
                    .note(tools.shell(redeliver + " & " + redeliver + " & wait", 0)
                            .out());
            run(tools, "redeliver --group " + push.group() + " --execute");
            master.process().await("the redelivery", () -> push.deliveries().containsAll(expected));
            // A copy would have arrived with the others.
            Thread.sleep(3_000);
            requireEqual("the further deliveries", push.deliveries().size() - before, skipped);
        });
        stage.report().check("the other groups are offered one reset each, with its repeats", () -> {
            String printed = tools.shell("tidemark redeliver --execute 2>&1", 1).out();
            stage.report().note(printed);
            boolean mustStop = printed.contains("Stop its pull consumers");
            if (mustStop) {
                pull.close();
            }
            int before = pull.deliveries().size();
            requireEqual(
                    "the resets",
                    new OfferedCommands(stage, release).runAll(printed).size(),
                    2);
            if (mustStop) {
                pull.start();
            }
            awaitDelivery(groups, master, expected);
            long repeats = Long.parseLong(printed.replaceAll("(?s).*?Group lite-pull.*?repeats (\\d+).*", "$1"));
            master.process().await("the repeats", () -> pull.deliveries().size() - before >= skipped + repeats);
            requireEqual("the repeats", (long) pull.deliveries().size() - before - skipped, repeats);
        });
        stage.report().check("the replayed skips no longer lead the report", () -> awaitReport(tools, "Conclusion"));
        groups.all().forEach(GroupConsumer::close);
    }

    /** Sends to each queue, and adds the ids in the queue that was empty. */
    private void send(Trial trial, Broker master, int perQueue, Set<Long> added) throws Exception {
        trial.group().send(master, perQueue);
        for (int i = 0; hasEmptyQueue && i < perQueue; i++) {
            long id = 1_000_000L + added.size();
            byte[] body = ByteBuffer.allocate(Long.BYTES).putLong(id).array();
            master.admin().send(trial.side().topic(), Traffic.QUEUES, Map.of(), body);
            added.add(id);
        }
    }

    private static void awaitEnd(Groups groups, Broker master) throws IOException {
        for (GroupConsumer consumer : groups.all()) {
            groups.awaitEnd(consumer, master);
        }
    }

    private static void awaitDelivery(Groups groups, Broker master, Set<Long> ids) throws IOException {
        for (GroupConsumer consumer : groups.all()) {
            master.process()
                    .await(
                            consumer.group() + " receives " + ids.size() + " messages",
                            () -> consumer.deliveries().containsAll(ids));
        }
    }

    private static void awaitReport(OperatorTools tools, String start) {
        Tidemark.awaitValue(
                "the start of the report", () -> run(tools, "brokers report").substring(0, start.length()), start);
    }

    private static String run(OperatorTools tools, String arguments) throws IOException, InterruptedException {
        return tools.shell("tidemark " + arguments, 0).out();
    }
}
