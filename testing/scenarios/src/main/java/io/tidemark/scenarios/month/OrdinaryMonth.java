package io.tidemark.scenarios.month;

import io.tidemark.scenarios.month.Application.Kind;
import io.tidemark.scenarios.month.Operator.Morning;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/**
 * An ordinary month: each day brings messages, and a change to each group. Every few days a broker restarts or fails over. The seed
 * determines the site and all steps, but not the timing of the processes.
 */
public record OrdinaryMonth(Distribution release, long seed, int days, List<Change> kinds) implements Scenario {

    public static final int DAYS = 12;

    /** Longer than a failover, the pauses of a client that gets request 220 for each broker and topic, and a rebalance together. */
    private static final Duration REST_MAX = Duration.ofSeconds(150);

    /** Longer than a consumer's commit interval, and than a POP consumer's first retry. */
    private static final Duration LAST_REPEAT = Duration.ofSeconds(12);

    /** Longer than the time in which a failover may repeat the broker's own POP retries. */
    private static final Duration BEFORE_FAULT = Duration.ofSeconds(6);

    /** A whole month, with every kind of change. */
    public OrdinaryMonth(Distribution release, long seed) {
        this(release, seed, DAYS, List.of(Change.values()));
    }

    @Override
    public String name() {
        return "month-" + release.version() + "-" + seed;
    }

    @Override
    public String description() {
        return "an operator changes groups with filters and retries on two brokers, which restart and fail over";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Report report = stage.report();
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Site.Second> seconds =
                List.of(Site.Second.PROTECTED, Site.Second.OBSERVING, Site.Second.STOCK, Site.Second.FORGOTTEN);
        Site.Second second = seconds.get(Math.floorMod(seed, seconds.size()));
        report.note(
                "the second broker is %s; to repeat: scripts/dev/scenarios month --rocketmq %s --seed %d --days %d%s"
                        .formatted(
                                second,
                                release.version(),
                                seed,
                                days,
                                kinds.size() == Change.values().length
                                        ? ""
                                        : kinds.stream()
                                                .map(Change::name)
                                                .collect(Collectors.joining(",", " --only ", ""))));
        Site site = new Site(stage, release, second, random.nextBoolean());
        List<Group> groups = groups(site);
        List<Morning> mornings = new ArrayList<>();
        begin(site, groups, mornings, random);
        Deque<Change> changes = new ArrayDeque<>();
        for (int day = 1; day <= days; day++) {
            mornings.add(morning(site));
            site.send(random);
            List<FutureTask<Group>> turns = new ArrayList<>();
            for (Group group : groups) {
                Turn turn = new Turn(site, group, new Random(random.nextLong()), day);
                turns.add(inOwnThread(turn, mornings, next(changes, random)));
            }
            groups = passing(turns, report);
            if (day % 4 == 2) {
                fault(site, day, random);
            }
        }
        for (Group group : groups) {
            if (!group.isRunning()) {
                group.start();
            }
        }
        for (Group group : groups) {
            report.check(group.name + " has caught up", () -> rest(group));
        }
        Thread.sleep(LAST_REPEAT.toMillis());
        for (Group group : groups) {
            report.check(
                    "%s got exactly its %d deliveries".formatted(group.name, group.deliveries()), () -> rest(group));
        }
        report.check(
                "the plug-in has logged no exception",
                () -> Report.requireEqual("frames", site.pluginFrames(), List.of()));
    }

    private List<Group> groups(Site site) throws IOException {
        List<Group> groups = new ArrayList<>();
        groups.add(new Group(site, "billing", Kind.PUSH, List.of("red", "rare"), Site.TOPICS));
        groups.add(new Group(site, "audit", Kind.PUSH, List.of("rare"), List.of("orders")));
        groups.add(new Group(site, "ledger", Kind.ORDERLY, List.of("red", "blue"), List.of("orders", "refunds")));
        // A broker of 4.9 has neither POP nor the request with which the lite pull consumer of 5.5 pulls.
        if (release != Distribution.V4_9) {
            groups.add(new Group(site, "mailer", Kind.POP, List.of("red", "rare"), List.of("orders", "refunds")));
            groups.add(new Group(site, "reports", Kind.LITE_PULL, List.of("red"), List.of("orders", "legacy")));
        }
        groups.forEach(site.stage::own);
        return groups;
    }

    /** Gives the site its past: retries, dead letters, a topic that no group reads any more, and perhaps a forgotten broker. */
    private static void begin(Site site, List<Group> groups, List<Morning> mornings, Random random) throws Exception {
        for (Group group : groups) {
            group.start();
        }
        // A POP group begins at the end of each queue, so it must have begun before the first message.
        for (Group group : groups) {
            site.awaitOffsets(group.name, group.kind == Kind.POP ? group.topics : List.of());
        }
        mornings.add(morning(site));
        site.send(random);
        for (Group group : groups) {
            rest(group);
        }
        for (Group group : groups) {
            site.awaitOffsets(group.name, group.topics);
            if (group.topics.contains("legacy")) {
                group.drop("legacy");
            }
        }
        if (site.second == Site.Second.FORGOTTEN) {
            Thread.sleep(BEFORE_FAULT.toMillis());
            site.removeSecondPlugin();
            new Tools(site.stage).require("brokers forget " + Site.SECOND + " --execute");
        }
    }

    private static Morning morning(Site site) throws InterruptedException {
        // Keeps the morning's millisecond apart from those of the messages.
        Thread.sleep(5);
        Map<Queue, Integer> ends =
                site.queues(Site.TOPICS).stream().collect(Collectors.toMap(queue -> queue, site::end));
        Morning morning = new Morning(Instant.ofEpochMilli(System.currentTimeMillis()), ends);
        Thread.sleep(5);
        return morning;
    }

    /** Deals the kinds like cards, so that each comes once before any comes again. */
    private Change next(Deque<Change> deck, Random random) {
        if (deck.isEmpty()) {
            List<Change> all = new ArrayList<>(kinds);
            Collections.shuffle(all, random);
            deck.addAll(all);
        }
        return deck.remove();
    }

    private static FutureTask<Group> inOwnThread(Turn turn, List<Morning> mornings, Change change) {
        Group group = turn.group;
        FutureTask<Group> task = new FutureTask<>(() -> {
            try {
                rest(group);
                boolean mustRun = turn.random.nextInt(group.kind == Kind.LITE_PULL ? 2 : 4) > 0;
                if (mustRun && !group.isRunning()) {
                    group.start();
                    rest(group);
                } else if (!mustRun) {
                    group.close();
                }
                if (mustRun) {
                    turn.site.awaitConsumer(group.name);
                }
                new Operator(turn, mornings).make(change);
                rest(group);
                return group;
            } catch (Exception e) {
                group.close();
                throw new IllegalStateException("day %d, %s, %s: %s".formatted(turn.day, group.name, change, e), e);
            }
        });
        new Thread(task, "operator-" + group.name).start();
        return task;
    }

    /** The oracle no longer knows where a group with a failed check is, so the month goes on without that group. */
    private static List<Group> passing(List<FutureTask<Group>> turns, Report report) throws InterruptedException {
        List<Group> groups = new ArrayList<>();
        for (FutureTask<Group> turn : turns) {
            try {
                groups.add(turn.get());
            } catch (ExecutionException e) {
                report.fail(String.valueOf(e.getCause()));
            }
        }
        return groups;
    }

    private static void fault(Site site, int day, Random random) throws IOException, InterruptedException {
        Thread.sleep(BEFORE_FAULT.toMillis());
        int kind = day == 2 ? 0 : random.nextInt(3);
        site.stage
                .report()
                .note("day %d: %s"
                        .formatted(
                                day,
                                List.of(
                                                "the first master is killed",
                                                "the first master is stopped",
                                                "the second broker restarts")
                                        .get(kind)));
        if (kind == 2) {
            site.restartSecond();
        } else {
            site.failOver(kind == 0);
        }
    }

    /** Waits until a group has got and committed all that it must, and fails if it gets anything else. */
    static void rest(Group group) throws IOException, InterruptedException {
        group.read();
        Instant deadline = Instant.now().plus(REST_MAX);
        while (true) {
            Optional<String> shortfall = group.shortfall();
            Optional<String> failure = group.surplus()
                    .or(() -> shortfall.filter(any -> Instant.now().isAfter(deadline)));
            if (failure.isPresent()) {
                throw new IllegalStateException(failure.get());
            } else if (shortfall.isEmpty()) {
                return;
            }
            Thread.sleep(500);
        }
    }
}
