package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Set;

/** One run of a plan. It continues after a violation, and ends early if the site does not recover. */
public final class Chaos implements Scenario {

    private final Setup setup;
    private final Plan plan;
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
        Site site = new Site(stage, setup);
        Clients clients = new Clients(stage, site);
        Broker first = site.awaitHealthy();
        clients.flow(first);
        Outcome start = clients.takeOutcome(first, Set.of());
        stage.report()
                .require("the start: " + start.summary(), start.violations().isEmpty());
        for (Fault fault : plan.faults()) {
            Thread.sleep(fault.lead().toMillis());
            // The time of day leads to the fault in the servers' logs.
            String label = "%d. %s at %tT".formatted(passed + failed + 1, fault, LocalTime.now(ZoneId.systemDefault()));
            try {
                record(stage, label, survive(fault, site, clients));
            } catch (IOException | RuntimeException e) {
                failed++;
                throw new IOException(label + ": " + e.getMessage(), e);
            }
        }
        Tally tally = clients.drain(site.awaitHealthy());
        stage.report()
                .require(
                        "the whole log: %d messages consumed, %d skipped, %d repeated"
                                .formatted(tally.consumed(), tally.skipped(), tally.duplicates()),
                        tally.skipped() == 0);
    }

    private static Outcome survive(Fault fault, Site site, Clients clients) throws IOException, InterruptedException {
        if (fault.quiet()) {
            clients.pauseProducer();
        }
        Set<Cause> causes = new Injector(site, clients).inject(fault, site.awaitHealthy());
        site.nodes().awaitFollows(site.nodes().nodes());
        Broker master = site.awaitHealthy();
        clients.flow(master);
        return clients.takeOutcome(master, causes);
    }

    private void record(Stage stage, String label, Outcome outcome) {
        outcome.expectedWarnings().forEach(stage::allow);
        boolean good = outcome.violations().isEmpty();
        stage.report().require(label + ": " + outcome.summary(), good);
        if (good) {
            passed++;
        } else {
            failed++;
        }
    }
}
