package io.tidemark.scenarios.chaos;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Plays faults at one site. It judges a site with the plug-in, and only prints the figures of a stock one. Owned by one thread. */
final class SiteRun {
    /** With a fault's lead, the age of the older newcomers. RocketMQ needs about 4 s for a first retry. */
    private static final Duration HEAD_START = Duration.ofSeconds(3);

    private final Stage stage;
    private final Site site;
    private final boolean hasPlugin;
    private final Bystanders bystanders;
    private final ReplayingGroup replaying;
    private final Clients clients;

    /** Starts the traffic. */
    SiteRun(Site site) throws Exception {
        this.site = site;
        stage = site.side().stage();
        hasPlugin = site.side().hasPlugin();
        bystanders = new Bystanders(stage, site);
        replaying = new ReplayingGroup(stage, site);
        clients = new Clients(stage, site);
        Broker first = site.awaitHealthy();
        bystanders.startSurvivor(stage, first, clients.topic());
        replaying.start(first);
        bystanders.flow();
        clients.flow(first);
        site.awaitProtected();
        Outcome start = clients.takeOutcome(first, Set.of());
        report("the start: " + start.summary(), start.violations().isEmpty());
    }

    Result survive(int number, Fault fault) throws Exception {
        // The time of day leads to the fault in the servers' logs.
        String label = "%d. %s at %tT".formatted(number, fault, LocalTime.now(ZoneId.systemDefault()));
        try {
            return survive(label, number, fault);
        } catch (IOException | TidemarkException | RuntimeException e) {
            throw new IOException(label + ": " + e.getMessage(), e);
        }
    }

    private Result survive(String label, int number, Fault fault) throws Exception {
        Broker previous = site.awaitHealthy();
        JavaProcess previousProcess = previous.process();
        if (hasPlugin && site.verdicts().read().verdict() != Verdict.PROTECTED) {
            stage.report()
                    .target(
                            label + ": the verdict left PROTECTED before the fault: "
                                    + site.verdicts().read().cause(),
                            false);
            site.awaitProtected();
        }
        List<Newcomers> newcomers = leadUpTo(number, fault, previous);
        Set<String> received = new HashSet<>();
        int sent = newcomers.stream().mapToInt(Newcomers::expected).sum();
        if (fault.kind() == FaultKind.RESET_PAIR) {
            received.addAll(new ResetPair(site, previous, site.own("skipped-" + number)).play(fault));
            sent += ResetPair.BACKLOG + 1;
        }
        replaying.beforeFault(previous);
        Set<Cause> causes = new HashSet<>(new Injector(site, clients).inject(fault, previous));
        if (fault.followsNewTopic()) {
            causes.add(Cause.NEW_TOPIC);
        }

        Broker master = site.awaitHealthy();
        for (Newcomers each : newcomers) {
            // An operator creates a lost topic again.
            site.createTopic(each.topic(), 1);
        }
        // Before the producer resumes, so that a quiet site must recover without messages.
        Duration recovery = site.awaitProtected();
        if (recovery.compareTo(VerdictWatch.FOLLOW_TARGET) > 0) {
            stage.report().delay(label + ": the return to PROTECTED", recovery, VerdictWatch.FOLLOW_TARGET);
        }
        bystanders.flow();
        clients.flow(master);
        List<String> violations = new ArrayList<>(site.lackingMembers(master));
        for (Newcomers each : newcomers) {
            received.addAll(each.collect(master));
        }
        violations.addAll(bystanders.violations(master, fault));
        replaying.awaitEnd(master);
        Outcome outcome = clients.takeOutcome(master, causes);
        outcome.expectedWarnings().forEach(stage::allow);

        List<String> parts = new ArrayList<>(List.of(outcome.summary()));
        if (sent > 0) {
            parts.add("new groups got %d of %d".formatted(received.size(), sent));
        }
        Replay replay = replaying.takeReplay(fault, outcome);
        if (replay.expected() > 0) {
            parts.add(replay.summary());
            received.addAll(replay.bodies());
            sent += replay.expected();
        }
        violations.addAll(replay.violations());
        parts.addAll(violations);
        violations.addAll(outcome.violations());
        if (hasPlugin) {
            Optional<String> newMaster =
                    master.process().equals(previousProcess) ? Optional.empty() : Optional.of(master.address());
            Protection protection = new Protection(newMaster, site.verdicts().takeRecords(), recovery, causes);
            parts.add(protection.summary());
            violations.addAll(protection.violations());
        }
        report(label + ": " + String.join("; ", parts), violations.isEmpty());
        return new Result(received, sent, violations.isEmpty());
    }

    /** Passes the time before a fault, and returns the topics and groups that have arrived in it. */
    private List<Newcomers> leadUpTo(int number, Fault fault, Broker master) throws Exception {
        boolean fillsDisk = fault.kind() == FaultKind.FULL_DISK;
        if (fillsDisk) {
            // RocketMQ itself drops what falls due now, so only messages that both sites have may be in flight.
            pause();
            bystanders.drain(master);
            site.awaitDiskChecks(master);
        }
        List<Newcomers> newcomers = new ArrayList<>();
        if (fault.kind().hitsMaster()) {
            Newcomers older = new Newcomers(site, "copied", number);
            site.createTopic(older.topic(), 1);
            older.arrive(master, Duration.ofSeconds(fillsDisk ? 4 : 1));
            newcomers.add(older);
        }
        if (fault.kind() == FaultKind.PLANNED_ELECTION) {
            // An open transaction would keep the old master from replicating for a minute.
            bystanders.pause();
            bystanders.drain(master);
        }
        Thread.sleep(
                fillsDisk
                        ? 0
                        : fault.lead()
                                .plus(newcomers.isEmpty() ? Duration.ZERO : HEAD_START)
                                .toMillis());
        if (fault.followsReset()) {
            replaying.reset(master);
            Thread.sleep(fault.resetLead().toMillis());
        }
        if (fault.quiet()) {
            pause();
        }
        bystanders.beforeFault(master);
        if (fault.followsNewTopic()) {
            Newcomers younger = new Newcomers(site, "uncopied", number);
            master.admin().createTopic(younger.topic(), 1);
            younger.arrive(master, fault.length());
            newcomers.add(younger);
        }
        return newcomers;
    }

    private void pause() {
        clients.pauseProducer();
        bystanders.pause();
    }

    /** Compares the consumer's journal with the whole log. */
    void finish() throws IOException, InterruptedException {
        bystanders.pause();
        Tally tally = clients.drain(site.awaitHealthy());
        report(
                "the whole log: %d messages consumed, %d skipped, %d repeated"
                        .formatted(tally.consumed(), tally.skipped(), tally.duplicates()),
                tally.skipped() == 0);
    }

    private void report(String line, boolean isGood) {
        if (hasPlugin) {
            stage.report().require(line, isGood);
        } else {
            stage.report().note("stock: " + line);
        }
    }
}
