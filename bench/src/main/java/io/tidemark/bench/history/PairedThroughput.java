package io.tidemark.bench.history;

import io.tidemark.bench.peer.Work;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.failover.cluster.ScriptLauncher;
import io.tidemark.failover.report.Machine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;

/** Loads a cluster with history and a cluster without it in turn, so that both meet the same state of the machine. */
final class PairedThroughput {

    private static final int CONNECTIONS = 8;

    /** The first load of a cluster. Until its code is compiled, a node could not serve the full load in time. */
    private static final Work LIGHT = new Work(CONNECTIONS, 16);

    private static final Duration GENERATOR_WARM_UP = Duration.ofSeconds(1);

    private final Path directory;
    private final Work work;
    private final PrintWriter out;

    PairedThroughput(Path directory, int inFlight, PrintWriter out) {
        this.directory = directory;
        this.work = new Work(CONNECTIONS, inFlight);
        this.out = out;
    }

    void run(int pairs, Duration round) throws IOException, InterruptedException {
        out.printf(
                Locale.ROOT,
                "%nCommits/s at %d x %,d, three nodes%n%12s %12s %8s%n",
                work.connections(),
                work.inFlight(),
                "history",
                "no history",
                "cost");
        try (LocalCluster with = cluster("with");
                LocalCluster without = cluster("without")) {
            without.set("historyRetentionHours", "0");
            for (LocalCluster cluster : List.of(with, without)) {
                cluster.form();
                measure(cluster, LIGHT, Duration.ofSeconds(1));
                measure(cluster, work, round); // warms up the nodes
            }
            double[] costs = new double[pairs];
            for (int pair = 0; pair < pairs; pair++) {
                boolean withFirst = pair % 2 == 0;
                double first = measure(withFirst ? with : without, work, round);
                double second = measure(withFirst ? without : with, work, round);
                double on = withFirst ? first : second;
                double off = withFirst ? second : first;
                costs[pair] = 100 * (1 - on / off);
                out.printf(Locale.ROOT, "%,12.0f %,12.0f %6.1f %%%n", on, off, costs[pair]);
            }
            // The mean, because a sample is taken in only some of the rounds.
            DoubleSummaryStatistics cost = Arrays.stream(costs).summaryStatistics();
            out.printf(
                    Locale.ROOT,
                    "Mean cost: %.1f %% (%.1f to %.1f)%n",
                    cost.getAverage(),
                    cost.getMin(),
                    cost.getMax());
        }
    }

    private LocalCluster cluster(String name) {
        return new LocalCluster(
                directory.resolve(name),
                Collections.nCopies(3, "127.0.0.1"),
                new ScriptLauncher(Machine.tree(), "512m", List.of()));
    }

    private double measure(LocalCluster cluster, Work load, Duration round) throws IOException, InterruptedException {
        return load.measure(cluster, directory, GENERATOR_WARM_UP, round).perSecond();
    }
}
