package io.tidemark.failover.etcd;

import io.tidemark.failover.run.CommitSeries;
import io.tidemark.failover.run.FaultResult;
import io.tidemark.failover.run.RoundResult;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EtcdNode;
import io.tidemark.testkit.load.LoadShape;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Runs rounds of one fault on an etcd cluster, to measure the gaps that clients see. Rounds and clients are those of
 * {@link io.tidemark.failover.run.FaultRun}, but nothing is checked: etcd is measured here, not tested.
 */
public final class EtcdRun {

    private static final int COMMITS_BEFORE = 100;
    private static final int COMMITS_AFTER = 100;
    private static final Duration SLICE = Duration.ofMillis(100);

    private final EtcdInjury fault;
    private final int rounds;
    private final Duration length;
    private final long seed;
    private final Path directory;
    private final List<String> options;
    private final Consumer<RoundResult> onRound;

    /**
     * Creates a run without starting it.
     *
     * @param length the minimum length of a round
     * @param directory used by this run alone; created, and deleted at the end
     * @param options each node's command-line options; empty for etcd's defaults
     * @param onRound called after each round
     */
    public EtcdRun(
            EtcdInjury fault,
            int rounds,
            Duration length,
            long seed,
            Path directory,
            List<String> options,
            Consumer<RoundResult> onRound) {
        this.fault = fault;
        this.rounds = rounds;
        this.length = length;
        this.seed = seed;
        this.directory = directory;
        this.options = options;
        this.onRound = onRound;
    }

    /**
     * Runs the rounds, or skips them if this machine lacks a requirement.
     *
     * @throws Exception if etcd fails; its files then stay in the directory
     */
    public FaultResult run() throws Exception {
        String id = "etcd-" + fault.name();
        String title = "etcd, " + fault.title();
        for (Requirement requirement : List.of(Requirement.ETCD, Requirement.NETWORK, Requirement.NFTABLES)) {
            if (!requirement.isMet()) {
                return new FaultResult(id, title, "needs " + requirement.what(), List.of(), List.of(), List.of());
            }
        }
        Files.createDirectories(directory);
        List<RoundResult> results = new ArrayList<>();
        try (EtcdCluster cluster = new EtcdCluster(directory, options)) {
            cluster.form();
            for (int number = 1; number <= rounds; number++) {
                RoundResult result = round(cluster, number);
                results.add(result);
                onRound.accept(result);
            }
        }
        ClusterNode.deleteTree(directory);
        return new FaultResult(id, title, "", results, List.of(), List.of());
    }

    private RoundResult round(EtcdCluster cluster, int number) throws Exception {
        long own = seed * 1_000_003 + number;
        EtcdLoad load = EtcdLoad.start(cluster.nodes(), LoadShape.STEADY, new Random(own));
        String proof;
        long faultBegan;
        long healed;
        long ended;
        try (load) {
            load.awaitAcknowledged(COMMITS_BEFORE);
            Thread.sleep(length.dividedBy(6).toMillis());
            EtcdNode leader = cluster.awaitLeader();
            StringBuilder next = new StringBuilder();
            faultBegan = load.elapsedNanos();
            fault.strike(cluster, leader, () -> {
                next.append(cluster.awaitLeaderBeside(leader));
                load.awaitAcknowledged(1);
                Thread.sleep(length.dividedBy(3).toMillis());
            });
            leader.awaitFollows();
            healed = load.elapsedNanos();
            proof = "%s was lost, and %s became leader".formatted(leader, next);
            load.awaitAcknowledged(COMMITS_AFTER);
            Thread.sleep(Math.max(0, length.minusNanos(load.elapsedNanos()).toMillis()));
            ended = load.elapsedNanos();
        }
        CommitSeries commits = CommitSeries.of(load.acknowledged());
        return new RoundResult(
                number,
                own,
                load.operations(),
                commits.longestGap(faultBegan, ended).toNanos() / 1e6,
                0,
                faultBegan / 1e6,
                healed / 1e6,
                0,
                commits.counts(SLICE),
                List.of(proof),
                List.of(),
                List.of());
    }
}
