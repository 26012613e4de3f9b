package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of a plan, at a site with the plug-in and then at its stock twin. Together, they would starve each other on a small
 * machine, and loads and writes would time out. Each continues after a violation, and ends early if it does not recover.
 */
public final class Chaos implements Scenario {

    private static final int NODES = 3;

    private final Setup setup;
    private final Plan plan;
    private final Sides<List<Result>> played = new Sides<>(new ArrayList<>(), new ArrayList<>());
    private int passed;
    private int failed;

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
            play(stage.side(BrokerKind.PLUGIN), replication, played.plugin());
            stage.tidemark().cluster().killAll();
            play(stage.side(BrokerKind.STOCK), replication, played.stock());
        } finally {
            compare(stage.report());
        }
    }

    private void play(Side side, Replication replication, List<Result> results) throws Exception {
        try (Site site = new Site(side, setup, replication, plan.kinds().contains(FaultKind.FULL_DISK))) {
            SiteRun run = new SiteRun(site);
            for (Fault fault : plan.faults()) {
                results.add(run.survive(results.size() + 1, fault));
            }
            run.finish();
        } catch (IOException | RuntimeException e) {
            if (side.hasPlugin()) {
                failed += results.size() < plan.size() ? 1 : 0;
                throw e;
            }
            // A DLedger group that has lost queue entries may never recover.
            side.stage().report().note("stock: the twin ends, and excuses no later loss: " + e);
        }
    }

    /** Judges the faults that the site with the plug-in has recovered from. */
    private void compare(Report report) {
        for (int i = 0; i < played.plugin().size(); i++) {
            Result result = played.plugin().get(i);
            List<String> lost =
                    result.lostAgainst(played.stock().stream().skip(i).findFirst());
            if (!lost.isEmpty()) {
                report.fail("%d. %s: lost against stock: %s"
                        .formatted(i + 1, plan.faults().get(i), lost));
            }
            if (lost.isEmpty() && result.keptPromises()) {
                passed++;
            } else {
                failed++;
            }
        }
    }
}
