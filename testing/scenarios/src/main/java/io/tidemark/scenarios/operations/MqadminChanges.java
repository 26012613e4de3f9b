package io.tidemark.scenarios.operations;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.OffsetChange;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Mqadmin;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;

/** Checks that each command of the real {@code mqadmin} is one operation in the history, and that it can be undone. */
final class MqadminChanges {

    private final Side side;
    private final Broker broker;
    private final Platform platform;
    private final Mqadmin mqadmin;

    /** A group's events from one command, with the net change of each queue in the side's topic. */
    private record Recorded(List<HistoryEvent> events, Map<Integer, Long> from, Map<Integer, Long> to) {}

    MqadminChanges(Side side, Broker broker, Platform platform) throws IOException {
        this.side = side;
        this.broker = broker;
        this.platform = platform;
        this.mqadmin = new Mqadmin(side, platform);
    }

    /** Needs more than 20 messages in each queue of the side's topic, and no running producer. */
    void checkStoppedGroups() throws InterruptedException {
        Report report = side.stage().report();
        report.check("mqadmin's backward reset of a stopped group is undone", () -> {
            IdleGroup group = stored("mqadmin-back");
            undoes(group, Kind.RESET, allAt(10), allAt(0), resetByTime(group.name(), "1"));
        });
        report.check("mqadmin's forward reset of a stopped group is undone", () -> {
            IdleGroup group = stored("mqadmin-now");
            run(resetByTime(group.name(), "now"));
            // Releases differ in whether "now" is before or after the last message.
            Map<Integer, Long> now = broker.admin().offsets(side.topic(), group.name());
            requireEqual("moved forward to " + now, now.values().stream().allMatch(offset -> offset > 20), true);
            undoesLast(group, Kind.RESET, allAt(10), now);
        });
        report.check("mqadmin's skip of a stopped group is undone", () -> {
            IdleGroup group = stored("mqadmin-skip");
            undoes(group, Kind.RESET, allAt(10), ends(), skip(group.name()));
        });
        report.check("mqadmin's clone is undone", this::cloneGroup);
        report.check("mqadmin's deletion of a group is undone", () -> {
            IdleGroup group = stored("mqadmin-deleted");
            undoes(
                    group,
                    Kind.DELETE,
                    allAt(10),
                    Map.of(),
                    List.of("deleteSubGroup", "-b", broker.address(), "-g", group.name(), "-r", "true"));
        });
        if (platform != Platform.V4_9) {
            report.check("mqadmin's forward reset of one queue is undone", () -> resetQueue(20));
            report.check("mqadmin's backward reset of one queue is undone", () -> resetQueue(5));
        }
        if (platform.compareTo(Platform.V5_3) >= 0) {
            report.check("mqadmin's skip of a POP group is undone", this::skipPop);
        }
    }

    /** Needs a running consumer that has caught up, and no running producer. */
    void checkRunningGroup(Traffic traffic) throws InterruptedException {
        Report report = side.stage().report();
        if (platform.compareTo(Platform.V5_1) <= 0) {
            report.check(
                    "a query does not overtake the commit that carries out a reset",
                    () -> new OvertakenCommit(stored("mqadmin-overtaken")).check());
        }
        report.check("mqadmin's skip of a running consumer is undone", () -> skipRunning(traffic));
        report.check("mqadmin's backward reset of a running consumer is an event, and no rewind", () -> {
            Map<Integer, Long> ends = traffic.awaitCaughtUp(broker);
            long revision = latestRevision(traffic.group());
            Instant start = Instant.now();
            run(resetByTime(traffic.group(), "1"));
            awaitDeliveries(traffic, start, traffic.stored(broker));
            tidemark().awaitOffsets(broker, side.topic(), traffic.group(), ends);
            requireEqual(
                    "from",
                    await(traffic.group(), revision, Kind.RESET, allAt(0)).from(),
                    ends);
        });
    }

    private void cloneGroup() throws Exception {
        IdleGroup source = stored("mqadmin-source");
        broker.admin().createTopic(MixAll.getRetryTopic(source.name()), 1);
        side.stage().nameServer().awaitMaster(MixAll.getRetryTopic(source.name()), broker);
        IdleGroup copy = new IdleGroup(broker, tidemark(), side.topic(), "mqadmin-copy");
        broker.admin().createGroup(copy.name());
        undoes(
                copy,
                Kind.CLONE,
                Map.of(),
                allAt(10),
                List.of("cloneGroupOffset", "-s", source.name(), "-d", copy.name(), "-t", side.topic()));
    }

    private void resetQueue(long offset) throws Exception {
        IdleGroup group = stored("mqadmin-queue-to-" + offset);
        List<String> command = new ArrayList<>(resetByTime(group.name(), "1"));
        command.addAll(List.of("-b", broker.address(), "-q", "1", "-o", String.valueOf(offset)));
        // Without server-side resets, the command's second request fails for a stopped group.
        run(command, platform == Platform.V5_1);
        Recorded recorded = await(group.name(), 0, Kind.RESET, Map.of(1, offset));
        requireEqual("from", recorded.from(), Map.of(1, 10L));
        requireEqual("number of events", recorded.events().size(), 1);
        undo(recorded);
        group.awaitInBroker(allAt(10));
    }

    private void skipPop() throws Exception {
        IdleGroup group = stored("mqadmin-pop");
        run(skip(group.name()));
        Recorded recorded = await(group.name(), 0, Kind.RESET, ends());
        requireEqual("messages after the skip", pop(group), List.of());
        undo(recorded);
        group.awaitInBroker(allAt(10));
        requireEqual("first offset after the undo", pop(group).get(0).getQueueOffset(), 10L);
    }

    private List<MessageExt> pop(IdleGroup group) throws IOException {
        return broker.admin().pop(side.topic(), group.name(), Duration.ofMinutes(5));
    }

    /** The consumer is paused, so that there are messages to skip. */
    private void skipRunning(Traffic traffic) throws Exception {
        Map<Integer, Long> caughtUp = traffic.awaitCaughtUp(broker);
        long revision = latestRevision(traffic.group());
        Process consumer = traffic.consumer().process().process();
        Instant start = Instant.now();
        List<Long> sent;
        Signals.send("STOP", consumer);
        try {
            sent = traffic.producer().send(400);
            run(skip(traffic.group()));
        } finally {
            Signals.send("CONT", consumer);
        }
        await(traffic.group(), revision, Kind.RESET, ends());
        traffic.awaitCaughtUp(broker);
        Recorded recorded = await(traffic.group(), revision, Kind.RESET, ends());
        side.stage().report().note("mqadmin skipped from " + recorded.from() + ", caught up at " + caughtUp);
        undo(recorded);
        awaitDeliveries(traffic, start, Set.copyOf(sent));
    }

    private static void awaitDeliveries(Traffic traffic, Instant start, Set<Long> ids) {
        Journal journal = traffic.consumer().journal();
        traffic.consumer()
                .process()
                .await(
                        "the consumer reads " + ids.size() + " messages",
                        () -> journal.since(start).stream()
                                .map(Journal.Delivery::id)
                                .collect(Collectors.toSet())
                                .containsAll(ids));
    }

    private void undoes(
            IdleGroup group, Kind kind, Map<Integer, Long> from, Map<Integer, Long> to, List<String> command)
            throws Exception {
        run(command);
        undoesLast(group, kind, from, to);
    }

    private void undoesLast(IdleGroup group, Kind kind, Map<Integer, Long> from, Map<Integer, Long> to)
            throws Exception {
        Recorded recorded = await(group.name(), 0, kind, to);
        requireEqual("from", recorded.from(), from);
        group.awaitInBroker(to);
        requireEqual(
                "held positions",
                tidemark().client().describeGroup(group.name()).positions().stream()
                        .filter(position -> position.held())
                        .toList(),
                List.of());
        undo(recorded);
        group.awaitInBroker(from);
        group.awaitInTidemark(from);
    }

    /** Waits until a group's events after a revision lead to these offsets, and requires that they are one operation. */
    private Recorded await(String group, long revision, Kind kind, Map<Integer, Long> to) throws TidemarkException {
        Tidemark.awaitValue(
                "the new offsets in the history of " + group,
                () -> {
                    Recorded recorded = recorded(group, revision);
                    return recorded.events().isEmpty() ? "no event" : recorded.to();
                },
                to);
        Recorded recorded = recorded(group, revision);
        requireEqual(
                "kinds, addresses and operations",
                recorded.events().stream()
                        .map(event -> List.of(event.kind(), event.address(), event.operation()))
                        .distinct()
                        .toList(),
                List.of(List.of(
                        kind, Installation.HOST, recorded.events().get(0).operation())));
        return recorded;
    }

    private Recorded recorded(String group, long revision) throws TidemarkException {
        List<HistoryEvent> events =
                tidemark().client().history().events(HistoryQuery.ofGroup(group).ofTopic(side.topic())).items().stream()
                        .filter(event -> event.revision() > revision)
                        .sorted(Comparator.comparingLong(HistoryEvent::revision))
                        .toList();
        Map<Integer, Long> from = new TreeMap<>();
        Map<Integer, Long> to = new TreeMap<>();
        for (HistoryEvent event : events) {
            for (OffsetChange change : event.changes()) {
                change.before()
                        .ifPresent(offset -> from.putIfAbsent(change.key().queueId(), offset));
                change.after().ifPresent(offset -> to.put(change.key().queueId(), offset));
            }
        }
        return new Recorded(events, from, to);
    }

    private long latestRevision(String group) throws TidemarkException {
        return recorded(group, 0).events().stream()
                .mapToLong(HistoryEvent::revision)
                .max()
                .orElse(0);
    }

    private void undo(Recorded recorded) throws IOException, InterruptedException {
        new OperatorTools(side.stage())
                .tidemark("undo", String.valueOf(recorded.events().get(0).revision()), "--execute");
    }

    private List<String> resetByTime(String group, String time) {
        return List.of("resetOffsetByTime", "-g", group, "-t", side.topic(), "-s", time);
    }

    private List<String> skip(String group) {
        return List.of("skipAccumulatedMessage", "-g", group, "-t", side.topic());
    }

    private void run(List<String> command) throws InterruptedException {
        run(command, false);
    }

    private void run(List<String> command, boolean mayFail) throws InterruptedException {
        side.stage().nameServer().awaitMaster(side.topic(), broker);
        mqadmin.run(command, mayFail);
    }

    private Map<Integer, Long> ends() throws IOException {
        return broker.admin().ends(side.topic(), Traffic.QUEUES);
    }

    private IdleGroup stored(String name) throws IOException {
        IdleGroup group = new IdleGroup(broker, tidemark(), side.topic(), name).createAt(10);
        group.awaitInTidemark(allAt(10));
        return group;
    }

    private Tidemark tidemark() {
        return side.stage().tidemark();
    }
}
