package io.tidemark.scenarios.chaos;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.failover.cluster.JavaProcess;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.traffic.Tally;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One run of a plan. It continues after a violation, and ends early if the site does not return to PROTECTED. */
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
        Bystanders bystanders = new Bystanders(stage, site);
        Clients clients = new Clients(stage, site);
        Broker first = site.awaitHealthy();
        bystanders.startSurvivor(stage, first, clients.topic());
        bystanders.flow();
        clients.flow(first);
        site.awaitProtected();
        Outcome start = clients.takeOutcome(first, Set.of());
        stage.report()
                .require("the start: " + start.summary(), start.violations().isEmpty());
        for (Fault fault : plan.faults()) {
            Thread.sleep(fault.lead().toMillis());
            // The time of day leads to the fault in the servers' logs.
            String label = "%d. %s at %tT".formatted(passed + failed + 1, fault, LocalTime.now(ZoneId.systemDefault()));
            try {
                survive(stage, label, fault, site, clients, bystanders);
            } catch (IOException | TidemarkException | RuntimeException e) {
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

    private void survive(Stage stage, String label, Fault fault, Site site, Clients clients, Bystanders bystanders)
            throws Exception {
        if (fault.quiet()) {
            clients.pauseProducer();
            bystanders.pause();
        }
        Broker previous = site.awaitHealthy();
        JavaProcess previousProcess = previous.process();
        BrokerVerdict before = site.verdicts().read();
        if (before.verdict() != Verdict.PROTECTED) {
            stage.report().target(label + ": the verdict left PROTECTED before the fault: " + before.cause(), false);
            site.awaitProtected();
        }
        bystanders.beforeFault(previous);
        Set<Cause> causes = new Injector(site, clients).inject(fault, previous);
        site.nodes().awaitFollows(site.nodes().nodes());
        Broker master = site.awaitHealthy();
        // Before the producer resumes, so that a quiet site must recover without messages.
        Duration recovery = site.awaitProtected();
        if (recovery.compareTo(VerdictWatch.FOLLOW_TARGET) > 0) {
            stage.report().delay(label + ": the return to PROTECTED", recovery, VerdictWatch.FOLLOW_TARGET);
        }
        bystanders.flow();
        clients.flow(master);
        List<String> violations = bystanders.violations(master);
        Outcome outcome = clients.takeOutcome(master, causes);
        Optional<String> newMaster =
                master.process().equals(previousProcess) ? Optional.empty() : Optional.of(master.address());
        record(
                stage,
                label,
                outcome,
                new Protection(newMaster, site.verdicts().takeRecords(), recovery, causes),
                violations);
    }

    private void record(Stage stage, String label, Outcome outcome, Protection protection, List<String> ofBystanders) {
        outcome.expectedWarnings().forEach(stage::allow);
        boolean good = outcome.violations().isEmpty() && protection.violations().isEmpty() && ofBystanders.isEmpty();
        List<String> parts = new ArrayList<>(List.of(outcome.summary(), protection.summary()));
        parts.addAll(ofBystanders);
        stage.report().require(label + ": " + String.join("; ", parts), good);
        if (good) {
            passed++;
        } else {
            failed++;
        }
    }
}
