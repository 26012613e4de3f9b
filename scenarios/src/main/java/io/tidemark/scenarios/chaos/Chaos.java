package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * One run of a plan, at a site with the plug-in and at its stock twin. Each goes at its own pace, continues after a violation, and ends
 * early if it does not recover.
 */
public final class Chaos implements Scenario {

    private static final int NODES = 3;

    private final Setup setup;
    private final Plan plan;
    private final Sides<List<Result>> played = new Sides<>(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
    private int compared;
    private int passed;
    private int failed;
    /** The twin need not go further than the other site has come. */
    private volatile int playedWithPlugin = Integer.MAX_VALUE;

    public Chaos(Setup setup, Plan plan) {
        this.setup = setup;
        this.plan = plan;
    }

    @Override
    public String name() {
        return "chaos-" + setup.topology() + "-" + plan.seed();
    }

    @Override
    public String description() {
        return "%d faults with seed %d on RocketMQ %s"
                .formatted(plan.size(), plan.seed(), setup.release().version());
    }

    /** Returns the number of faults that have passed. */
    public int passed() {
        return passed;
    }

    /** Returns the number of faults that have broken a promise, or from which the site has not recovered. */
    public int failed() {
        return failed;
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.report().note(description());

        Replication replication = setup.topology().replication(setup.release());
        stage.start(NODES, setup.release(), replication.nameServerSettings());

        try {
            if (setup.topology() == Topology.DLEDGER) {
                // Six members would starve each other on a small machine, and their writes would time out.
                play(stage.side(BrokerKind.PLUGIN), replication, played.plugin());
                stage.tidemark().cluster().killAll();
                play(stage.side(BrokerKind.STOCK), replication, played.stock());
            } else {
                stage.sideBySide(side -> play(side, replication, side.hasPlugin() ? played.plugin() : played.stock()));
            }
        } finally {
            compare(stage.report(), played.plugin().size());
            failed += playedWithPlugin < plan.size() ? 1 : 0;
        }
    }

    private List<Result> play(Side side, Replication replication, List<Result> results) throws Exception {
        try (Site site = new Site(side, setup, replication, plan.kinds().contains(FaultKind.FULL_DISK))) {
            SiteRun run = new SiteRun(site);
            for (Fault fault : plan.faults()) {
                if (side.hasPlugin() || results.size() < playedWithPlugin) {
                    results.add(run.survive(results.size() + 1, fault));
                    compare(
                            side.stage().report(),
                            Math.min(played.plugin().size(), played.stock().size()));
                }
            }
            run.finish();
        } catch (IOException | RuntimeException e) {
            if (side.hasPlugin()) {
                playedWithPlugin = results.size();

                throw e;
            }
            // A DLedger group that has lost queue entries may never recover.
            side.stage().report().note("stock: the twin ends, and excuses no later loss: " + e);
        }
        return results;
    }

    /** Judges the first faults, as far as that has not been done. */
    private synchronized void compare(Report report, int faults) {
        for (; compared < faults; compared++) {
            Result result = played.plugin().get(compared);
            List<String> lost =
                    result.lostAgainst(played.stock().stream().skip(compared).findFirst());
            if (!lost.isEmpty()) {
                report.fail("%d. %s: lost against stock: %s"
                        .formatted(compared + 1, plan.faults().get(compared), lost));
            }
            if (lost.isEmpty() && result.keptPromises()) {
                passed++;
            } else {
                failed++;
            }
        }
    }
}
