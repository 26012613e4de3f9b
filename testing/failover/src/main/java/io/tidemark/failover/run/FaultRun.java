package io.tidemark.failover.run;

import io.tidemark.testkit.Checks;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.ServerLauncher;
import io.tidemark.testkit.history.History;
import io.tidemark.testkit.history.HistoryFile;
import io.tidemark.testkit.load.ClientLoad;
import io.tidemark.testkit.load.Observations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the rounds of one fault on its own cluster, and checks each. It stops at the first failed round, and keeps that
 * round's history and the nodes' files. Otherwise it deletes them.
 */
public final class FaultRun {

    /** Enough for the longest rounds at several times a cluster's throughput on two CPUs. */
    private static final int OPERATIONS_MAX = 4_000_000;

    /** The commits that must be acknowledged before the fault. */
    private static final int COMMITS_BEFORE = 100;

    /** The commits that must be acknowledged after the fault. */
    private static final int COMMITS_AFTER = 100;

    /** The time within which replicas must be equal after the last commit. */
    private static final Duration EQUAL_WITHIN = Duration.ofSeconds(10);

    private static final Duration SLICE = Duration.ofMillis(100);

    private final Fault fault;
    private final RunPlan plan;
    private final Path directory;
    private final ServerLauncher launcher;
    private final Consumer<RoundResult> onRound;

    /**
     * Creates a run without starting it.
     *
     * @param directory used by this run alone; created again, and deleted if nothing failed
     * @param onRound called after each round
     */
    public FaultRun(Fault fault, RunPlan plan, Path directory, ServerLauncher launcher, Consumer<RoundResult> onRound) {
        this.fault = fault;
        this.plan = plan;
        this.directory = directory;
        this.launcher = launcher;
        this.onRound = onRound;
    }

    /** Runs the rounds, or skips them if this machine lacks a requirement. An unexpected error is part of the result. */
    public FaultResult run() throws InterruptedException {
        for (Requirement requirement : fault.requirements()) {
            if (!requirement.isMet()) {
                return FaultResult.skipped(fault, "needs " + requirement.what());
            }
        }
        List<RoundResult> rounds = new ArrayList<>();
        try {
            ClusterNode.deleteTree(directory); // left by an earlier run that failed
            Files.createDirectories(directory);
            run(rounds);
            FaultResult result = FaultResult.of(fault, rounds, plan.judgesTime());
            if (result.isGood()) {
                ClusterNode.deleteTree(directory);
            }
            return result;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | AssertionError e) {
            return FaultResult.brokenOff(
                    fault, rounds, "could not be run: " + text(e) + "; its files are in " + directory);
        }
    }

    /** Runs rounds until there are enough or one has failed, and adds the result of each. */
    private void run(List<RoundResult> rounds) throws Exception {
        EarlierRounds earlier = new EarlierRounds();
        try (Stage stage = new Stage(directory, launcher, Requirement.NETWORK.isMet())) {
            plan.settings().forEach(stage.cluster()::set);
            fault.prepare(stage);
            stage.cluster().form();
            fault.populate(stage.cluster());
            do {
                RoundResult round = round(stage, rounds.size() + 1, earlier);
                rounds.add(round);
                onRound.accept(round);
            } while (rounds.size() < plan.rounds()
                    && rounds.get(rounds.size() - 1).isGood());
        }
    }

    private RoundResult round(Stage stage, int number, EarlierRounds earlier) throws IOException, InterruptedException {
        long seed = plan.seed(fault, number);
        Random random = new Random(seed);
        Observations observations = new Observations(OPERATIONS_MAX);
        List<String> failures = new ArrayList<>();
        Duration equal = Duration.ZERO;
        try (ClientLoad load = ClientLoad.start(stage.cluster(), topic(number), plan.load(), observations, random)) {
            Round round = new Round(stage, load, observations, random, plan);
            try {
                equal = strike(stage.cluster(), round, earlier);
                earlier.join(round);
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception | AssertionError e) {
                round.loadEnds();
                failures.add(text(e));
            }
            if (!round.hasFaultBegun() || round.proofs().isEmpty()) {
                failures.add("there is no evidence that the fault took effect");
            }
            failures.addAll(0, round.failures());
            return result(number, seed, round, observations, equal, failures);
        }
    }

    /** Returns how long it took until every position was read through every node and the replicas were equal. */
    private Duration strike(LocalCluster cluster, Round round, EarlierRounds earlier) throws Exception {
        round.load().awaitAcknowledged(COMMITS_BEFORE);
        round.goOn(plan.length().dividedBy(6));
        // Otherwise the fault would seem to be the cause, and restarting the affected node would hide the failure.
        Checks.requireAllServe(cluster);
        ProcessFootprint footprint = earlier.footprint(cluster);
        long term = cluster.termAmong(cluster.nodes());
        fault.strike(round);
        Checks.requireAllServe(cluster);
        round.tell("new terms: " + (cluster.termAmong(cluster.nodes()) - term));
        if (!round.wasHealed()) {
            round.healed();
        }
        round.load().awaitAcknowledged(COMMITS_AFTER);
        Duration left = plan.length().minusNanos(round.observations().elapsedNanos());
        if (!left.isNegative()) {
            round.goOn(left);
        }
        round.load().awaitSeen(Checks.COMPLETED_MIN);
        round.loadEnds();
        long before = round.observations().elapsedNanos();
        round.load().finish();
        cluster.awaitEqualReplicas();
        Duration equal = Duration.ofNanos(round.observations().elapsedNanos() - before);
        round.requireWithin(EQUAL_WITHIN, equal, "until all was read and the replicas were equal");
        Checks.requireAllServe(cluster);
        footprint.awaitAgain(cluster);
        return equal;
    }

    private RoundResult result(
            int number, long seed, Round round, Observations observations, Duration equal, List<String> failures)
            throws IOException {
        History history = observations.finish();
        failures.addAll(Checks.judge(history, observations));
        if (!failures.isEmpty()) {
            HistoryFile.write(history, directory.resolve("history.jsonl.gz"));
            Files.write(
                    directory.resolve("errors.txt"),
                    observations.errors().stream().map(error -> error.text()).toList());
            Files.write(directory.resolve("failures.txt"), failures);
        }
        CommitSeries commits = CommitSeries.of(history);
        return new RoundResult(
                number,
                seed,
                history.size(),
                millis(commits.longestGap(round.gapsFromNanos(), round.loadEndedNanos())),
                Slowdown.of(history, round.faultBeganNanos(), round.healedNanos()),
                round.faultBeganNanos() / 1e6,
                round.healedNanos() / 1e6,
                millis(equal),
                commits.counts(SLICE),
                Stream.concat(round.proofs().stream(), round.remarks().stream()).toList(),
                round.excused(),
                failures);
    }

    /** Each round has its own topic, because a history must start from positions without commits. */
    private static String topic(int number) {
        return "round-" + number;
    }

    private static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }

    private static String text(Throwable failure) {
        StringBuilder text = new StringBuilder(failure.toString());
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            text.append("; caused by ").append(cause);
        }
        return text.toString();
    }
}
