package io.tidemark.bench.peer;

import io.tidemark.bench.scale.NodeUsage;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.ScriptLauncher;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** A tree's nodes: three processes started by {@code scripts/server} with their default settings. */
final class TidemarkContestant implements Contestant {

    private static final int NODES = 3;

    private final Path tree;
    private final String title;
    private final PrintWriter out;

    /** @param out receives the nodes' CPU time of each workload */
    TidemarkContestant(Path tree, String title, PrintWriter out) {
        this.tree = tree;
        this.title = title;
        this.out = out;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String durability() {
        return "fsynced on 2 of 3 nodes";
    }

    @Override
    public boolean takes(Work work) {
        return true;
    }

    @Override
    public Running start(Path directory) {
        LocalCluster cluster = new LocalCluster(
                directory, Collections.nCopies(NODES, "127.0.0.1"), new ScriptLauncher(tree, "512m", List.of()));
        try {
            var unused = cluster.form();
            return new Running() {
                @Override
                public Speed measure(Work work, Duration warmUp, Duration counted) throws Exception {
                    NodeUsage before = NodeUsage.of(cluster.nodes());
                    Speed speed = work.measure(cluster, directory, warmUp, counted);
                    out.printf(
                            Locale.ROOT,
                            "%-28s          %-16s  %.2f us of the nodes' CPU time per position%n",
                            title,
                            work.title(),
                            NodeUsage.of(cluster.nodes()).since(before).cpuMicrosPerPosition());
                    return speed;
                }

                @Override
                public void close() {
                    cluster.close();
                }
            };
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }
}
