package io.tidemark.scenarios.duplicates;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.tidemark.advice.Repeats;
import io.tidemark.advice.SiteReport;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.traffic.Consumer;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;

/** Kills the master of an observing pair, counts the repeated message bodies, and compares them with the report. */
public record GainFigure(String name, Workload workload, Protocol protocol, boolean restarts) implements Scenario {
    /** A master records its count 5 s after a consumer's start. */
    private static final Duration RECORDED = Duration.ofSeconds(8);

    @Override
    public String description() {
        return "the report against the real repeats of %s messages, for a %s consumer that %s"
                .formatted(workload, protocol, restarts ? "restarts" : "keeps running")
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = Replication.Controller.onFreePort(false);
        stage.start(1, Distribution.V5_3, replication.nameServerSettings());
        Side side = stage.side(BrokerKind.PLUGIN);
        side.use(workload);
        List<Broker> members = replication.installMembers(side);
        for (Broker member : members) {
            member.set("tidemarkMode", "observe");
            member.set("timerWheelEnable", true);
        }
        Deployment deployment = new ReplicatedBrokers(
                side, replication, members, protocol, restarts ? Fault.KILL_BOTH : Fault.KILL_MASTER);
        Broker master = deployment.repair();
        Traffic traffic = deployment.traffic();
        traffic.start();
        // Each group of a topic gets a delayed message again.
        List<Traffic> groups = workload == Workload.DELAYED
                ? List.of(traffic, secondGroup(side, traffic, deployment))
                : List.of(traffic);
        VerdictWatch verdicts = new VerdictWatch(stage.tidemark(), master.name());
        verdicts.await("the pair observes", verdict -> verdict.kind().equals("observing"));

        boolean repeatsWhileRunning = workload != Workload.PLAIN || protocol != Protocol.PULL;
        // The figures leave out the first 30 s of a slave that has started late.
        Tidemark.awaitValue(
                "a figure for running consumers",
                () -> {
                    Repeats running = report(stage).brokers().get(0).running();
                    return running != null && (running.peakWithout() > 0 || !repeatsWhileRunning);
                },
                true);

        Instant copied = deployment.awaitSave();
        Instant due = copied.plus(deployment.cycle().dividedBy(2));
        verdicts.await(
                "the slave reports",
                verdict -> VerdictWatch.hasReportedSince(verdict.members().get(1), due));
        Repeats forecast = Objects.requireNonNull(report(stage).brokers().get(0).running());
        deployment.fault().inject(master, traffic);
        Instant killed = Instant.now();
        traffic.producer().stop();
        long repeated = 0;
        for (Traffic group : groups) {
            repeated -=
                    Tally.of(List.of(), group.consumer().journal().consumed()).duplicates();
        }
        Broker successor = deployment.recover();
        if (restarts) {
            traffic.consumer().start();
        }
        traffic.drain(successor);
        long reported = avoided(stage);
        for (Traffic group : groups) {
            repeated += group.drain(successor).duplicates();
        }
        if (protocol == Protocol.POP) {
            long third = deliveredThreeTimes(traffic);
            stage.report().note(third + " messages came a third time, which the report leaves out");
            repeated -= third;
        }
        if (workload != Workload.PLAIN) {
            long unavoidable =
                    workload == Workload.CHECKED ? UnavoidableRepeats.unrecordedChecks(successor, copied, killed) : 0;
            for (Traffic group : groups) {
                unavoidable += UnavoidableRepeats.unreplicated(successor, group);
            }
            stage.report().note(unavoidable + " messages would repeat in any mode, which the report leaves out");
            repeated -= unavoidable;
        }

        stage.report()
                .require(
                        "%d messages were repeated, and the report has %d".formatted(repeated, reported),
                        Math.abs(reported - repeated) <= Math.max(10, repeated / 10));
        stage.report()
                .require(
                        "the forecast for running consumers had a peak of " + forecast.peakWithout(),
                        (forecast.peakWithout() > 0) == repeatsWhileRunning);

        long period = report(stage).brokers().get(0).periodMillis();
        stage.tidemark().cluster().killAll();
        stage.tidemark().cluster().start();
        Tidemark.awaitValue(
                "the figures after the node's restart",
                () -> report(stage).brokers().get(0).periodMillis() > period,
                true);
    }

    /** Within 5 s of its promotion, a stock or observing broker discards the offsets of POP requests that it has not committed yet. */
    private static long deliveredThreeTimes(Traffic traffic) throws IOException {
        Map<Long, Long> deliveries =
                traffic.consumer().journal().consumed().stream().collect(groupingBy(id -> id, counting()));
        return Collections.frequency(deliveries.values(), 3L);
    }

    private static Traffic secondGroup(Side side, Traffic first, Deployment deployment) throws Exception {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            deployment.repair().admin().pull(first.topic(), "audit", queueId, 0, 1, true);
        }
        Consumer consumer = side.stage()
                .own(new Consumer(
                        side.directory().resolve("audit"),
                        Protocol.PULL,
                        side.stage().nameServer().address(),
                        first.topic(),
                        "audit"));
        consumer.start();
        // The slave must see its offsets move.
        Instant unused = deployment.awaitSave();
        return new Traffic(first.topic(), "audit", first.producer(), consumer);
    }

    /** Returns the repeats that the report gives for the latest failover, whose consumers have started. */
    static long avoided(Stage stage) throws TidemarkException {
        Awaitility.await()
                .pollDelay(RECORDED)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> !report(stage).failovers().rows().isEmpty());
        return Objects.requireNonNull(report(stage).failovers().rows().get(0).failover())
                .repeats();
    }

    private static SiteReport report(Stage stage) throws TidemarkException {
        return SiteReport.decode(stage.tidemark().client().reportOnBrokers(true));
    }
}
