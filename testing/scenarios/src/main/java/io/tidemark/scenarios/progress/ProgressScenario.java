package io.tidemark.scenarios.progress;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;

import io.tidemark.client.GroupSummary;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Workload;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Kills a master that has finished some {@link Work} and has more pending, and counts the copies in the next master's log by their
 * bodies. No pending message may be lost, and the finished ones must not be written again.
 */
public final class ProgressScenario implements Scenario {
    /** The plug-in publishes a revive offset a second late, and its mark counts milliseconds. */
    private static final long PUBLISH_MILLIS = 2_000;

    private static final String CHECK_INTERVAL = "transactionCheckInterval";

    /** The next master's first check does not wait for its load. RocketMQ's default leaves 30 or 60 s for that. */
    private static final Duration FIRST_CHECK = Duration.ofSeconds(20);

    private final Failure failure;
    private final Distribution release;

    /** @param repeats the copies that were written again of messages that {@link Work#mustNotRepeat} */
    private record Result(Work work, Tally tally, int repeats) {}

    private ProgressScenario(Failure failure, Distribution release) {
        this.failure = failure;
        this.release = release;
    }

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>(List.of(
                new ProgressScenario(Failure.CONTROLLER, Distribution.V5_5),
                new ProgressScenario(Failure.CONTROLLER, Distribution.V5_3),
                new ProgressScenario(Failure.CONTROLLER, Distribution.V5_1),
                new ProgressScenario(Failure.OUTAGE, Distribution.V5_5),
                new ProgressScenario(Failure.LAGGING, Distribution.V5_5),
                new ProgressScenario(Failure.RESTART, Distribution.V5_5),
                new ProgressScenario(Failure.RESTART, Distribution.V4_9),
                new LostMajority(),
                new FailedTransfers(),
                new FullDisk(),
                new StaleTimer(),
                WaitingPop.scenario(),
                StaleRoute.withController(),
                StaleRoute.withDledger(),
                new TimerFailBack(Distribution.V5_1),
                new TimerFailBack(Distribution.V5_5_1),
                new SitePowerCut()));
        all.addAll(Uncopied.all());
        return all;
    }

    @Override
    public String name() {
        return "own-" + failure.label + "-" + release.version();
    }

    @Override
    public String description() {
        return "the broker's own progress on " + release.version() + ": " + failure.description;
    }

    @Override
    public void run(Stage stage) throws Exception {
        Sides<List<Result>> results;
        if (failure == Failure.RESTART) {
            stage.start(1);
            results = stage.sideBySide(this::restart);
        } else {
            Replication controller = new Replication.Controller(
                    new FreePorts().next(Installation.HOST), failure == Failure.LAGGING, release, Intervals.SHORT);
            stage.start(1, release, controller.nameServerSettings());
            results = stage.sideBySide(side -> switchOver(side, controller));
        }
        for (int i = 0; i < results.plugin().size(); i++) {
            judge(
                    stage.report(),
                    new Sides<>(results.stock().get(i), results.plugin().get(i)));
        }
        List<String> groups = stage.tidemark().client().listGroups().stream()
                .map(GroupSummary::group)
                .toList();
        stage.report()
                .require(
                        "Tidemark lists none of the broker's own groups: " + groups,
                        groups.stream().noneMatch(group -> group.startsWith("CID_RMQ_SYS_")));
    }

    private void judge(Report report, Sides<Result> results) {
        Work work = results.plugin().work();
        report.compare(work.label() + ", " + failure.label + ", " + release.version(), results.map(Result::tally));
        String counts = "%s written again: stock %d, plug-in %d"
                .formatted(
                        work.label(),
                        results.stock().repeats(),
                        results.plugin().repeats());
        if (failure == Failure.LAGGING) {
            report.note(counts);
        } else {
            report.count(counts, results.plugin().repeats(), work.repeatsMax());
        }
    }

    private List<Result> restart(Side side) throws Exception {
        JavaRuntime java = release == Distribution.V5_5 ? JavaRuntime.current() : JavaRuntime.find(8);
        Broker broker = side.broker("broker", release, java);
        configure(broker);
        // The work takes longer than the usual 5 s, and the kill must come before the next save.
        broker.set("flushConsumerOffsetInterval", Duration.ofMinutes(2).toMillis());
        broker.start();
        List<Work> works = prepare(side, List.of(broker), broker);
        broker.process().await(broker + " saves for the first time", () -> Files.exists(broker.offsetFile()));
        List<Integer> earlier = work(side, works, broker);
        broker.kill();
        broker.set(CHECK_INTERVAL, FIRST_CHECK.toMillis());
        broker.start();
        return count(works, earlier, broker);
    }

    private List<Result> switchOver(Side side, Replication controller) throws Exception {
        List<Broker> members = controller.installMembers(side);
        members.forEach(this::configure);
        ReplicaSet replicas = new ReplicaSet(side, controller, members);
        Broker old = replicas.awaitMaster();
        Broker slave = replicas.others(old).get(0);
        slave.admin().updateSetting(CHECK_INTERVAL, FIRST_CHECK.toMillis());
        List<Work> works = prepare(side, members, old);
        replicas.awaitConfigCopied(old);
        if (release == Distribution.V5_5) {
            // This release's slave copies no offsets once any consumer has pulled.
            side.createTopicAndGroup(old);
            old.admin().pull(side.topic(), side.group(), 0, 0, 1, false);
        } else {
            ReplicaSet.awaitOffsetSync(slave, Replication.Controller.SYNC_INTERVAL);
        }
        List<Integer> earlier = work(side, works, old);
        slave.awaitLogOf(old);
        if (failure == Failure.LAGGING) {
            side.stage().allow("short-log");
            slave.kill();
            count(works, earlier, old);
            letPublish(side, old);
        }
        boolean isDown = failure == Failure.OUTAGE && side.hasPlugin();
        old.kill();
        if (isDown) {
            // The slave's standby state may lack the last write.
            side.stage().allow(TIMED_OUT_LOAD, "late-load");
            side.stage().tidemark().cluster().killAll();
        }
        if (failure == Failure.LAGGING) {
            slave.launch();
        }
        List<Result> results = count(works, earlier, replicas.awaitElected(List.of(slave)));
        if (isDown) {
            side.stage().tidemark().cluster().start();
        }
        replicas.awaitClaim(slave);
        return results;
    }

    private void configure(Broker broker) {
        Workload.CHECKED.configure(broker);
        if (release != Distribution.V4_9) {
            enableTimers(broker);
        }
    }

    /** Turns on the timer wheel, which POP needs too. */
    public static void enableTimers(Broker broker) {
        Workload.TIMER.configure(broker);
        // The broker scans its whole wheel every second, and for each request for its status.
        broker.addJvmOption("-XX:TieredStopAtLevel=4");
    }

    private List<Work> prepare(Side side, List<Broker> members, Broker master) throws Exception {
        List<Work> works = new ArrayList<>(List.of(new Transactions(side, release)));
        if (release != Distribution.V4_9) {
            works.add(new PopRetries(side, members));
            works.add(new Timers(side));
        }
        for (Work work : works) {
            work.prepare(master);
        }
        return works;
    }

    /** Returns the repeats of each kind that the master has written without any failure, as it can on a busy machine. */
    private static List<Integer> work(Side side, List<Work> works, Broker master) throws Exception {
        for (Work work : works) {
            work.begin(master);
        }
        for (Work work : works) {
            master.process().await(master + " finishes its " + work.label(), () -> work.isFinished(master));
        }
        List<Integer> earlier = new ArrayList<>();
        for (Work work : works) {
            earlier.add(repeats(work, work.copies(master)));
            work.leavePending(master);
        }
        letPublish(side, master);
        return earlier;
    }

    static void letPublish(Side side, Broker master) throws IOException {
        if (side.hasPlugin()) {
            Tidemark tidemark = side.stage().tidemark();
            long due = mark(tidemark, master) + PUBLISH_MILLIS;
            master.process().await(master + " publishes its progress", () -> mark(tidemark, master) >= due);
        }
    }

    private static long mark(Tidemark tidemark, Broker master) throws IOException {
        return Long.parseLong(Objects.requireNonNull(tidemark.claim(master).get("mark")));
    }

    /** The pending messages are the last to get their copies, so all repeats have been written by then. */
    private static List<Result> count(List<Work> works, List<Integer> earlier, Broker master) throws Exception {
        for (Work work : works) {
            work.end();
        }
        List<Result> results = new ArrayList<>();
        for (Work work : works) {
            Set<Long> expected = work.expected(master);
            List<Long> copies = awaitCopies(work, master, expected);
            int repeats = repeats(work, copies) - earlier.get(results.size());
            results.add(new Result(work, Tally.of(expected, copies), repeats));
        }
        return results;
    }

    private static int repeats(Work work, List<Long> copies) {
        List<Long> counted = copies.stream().filter(work::mustNotRepeat).toList();
        return counted.size() - Set.copyOf(counted).size();
    }

    /** Returns the copies once all are there, or once the missing ones count as lost. */
    static List<Long> awaitCopies(Work work, Broker master, Set<Long> expected) throws IOException {
        try {
            return Awaitility.await()
                    .atMost(Work.WAIT.multipliedBy(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(
                            () -> work.copies(master),
                            copies -> Set.copyOf(copies).containsAll(expected));
        } catch (ConditionTimeoutException e) {
            return work.copies(master);
        }
    }
}
