package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares the disk writes and the send latency of a stock broker and a plug-in broker at a moderate rate, where a forced flush costs
 * most per message. Both run at the same time, each with a push consumer, so that the machine's noise affects them alike.
 */
public record ModerateRateBenchmark(Deployment deployment, Duration period) implements Scenario {

    /** A broker first writes its offsets 10 s after its start. */
    private static final Duration WARM_UP = Duration.ofSeconds(15);

    private static final double LATENCY_TARGET = 1.1;
    private static final Distribution RELEASE = Distribution.V5_5;

    /** The brokers of each side, and how many times stock's bytes each may write. */
    public enum Deployment {
        SINGLE(3),
        SLAVE(3),
        CONTROLLER(1.25);

        private final double writesTarget;

        Deployment(double writesTarget) {
            this.writesTarget = writesTarget;
        }
    }

    @Override
    public String name() {
        return deployment.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String description() {
        return "disk writes and send latency at " + SteadyLoad.MESSAGES_PER_SECOND + " messages/s of 1 kB";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = replication();
        stage.start(1, RELEASE, replication == null ? Map.of() : replication.nameServerSettings());
        Sides<SteadyLoad> loads = stage.sideBySide(side -> measure(side, replication));

        Report report = stage.report();
        report.note(String.format(
                Locale.ROOT,
                "messages/s of stock and plug-in: %.0f, %.0f",
                loads.stock().messagesPerSecond(),
                loads.plugin().messagesPerSecond()));
        for (int i = 0; i < loads.stock().writtenBytesPerSecond().size(); i++) {
            int member = i;
            compare(
                    report,
                    "disk writes of the " + (member == 0 ? "master" : "slave") + ", MB/s",
                    loads.map(load -> load.writtenBytesPerSecond().get(member) / 1e6),
                    deployment.writesTarget);
        }
        compare(report, "p99 of a send, ms", loads.map(SteadyLoad::p99Millis), LATENCY_TARGET);
    }

    private @Nullable Replication replication() throws IOException {
        return switch (deployment) {
            case SINGLE -> null;
            case SLAVE -> new Replication.MasterAndSlave(false, RELEASE, Intervals.SHORT);
            case CONTROLLER ->
                new Replication.Controller(new FreePorts().next(Installation.HOST), false, RELEASE, Intervals.SHORT);
        };
    }

    private SteadyLoad measure(Side side, @Nullable Replication replication) throws Exception {
        List<Broker> members = replication == null
                ? List.of(side.broker("broker", RELEASE, JavaRuntime.current()))
                : replication.installMembers(side);
        for (Broker member : members) {
            // How much a flush writes depends on how the kernel maps the file, so the files have RocketMQ's default
            // sizes.
            member.unset("mappedFileSizeCommitLog");
            member.unset("mappedFileSizeConsumeQueue");
            member.unset("transactionMetricFlushInterval");
        }
        List<Broker> brokers = new ArrayList<>();
        Traffic traffic;
        if (replication == null) {
            brokers.addAll(members);
            brokers.get(0).start();
            traffic = side.traffic(brokers.get(0));
        } else {
            ReplicaSet replicas = new ReplicaSet(side, replication, members);
            brokers.add(replicas.awaitMaster());
            brokers.addAll(replicas.others(brokers.get(0)));
            traffic = replicas.traffic(brokers.get(0));
        }
        fillLog(brokers.get(0));
        traffic.consumer().start();
        side.meet();
        SteadyLoad.measure(brokers, side.topic(), WARM_UP);
        side.meet();
        SteadyLoad load = SteadyLoad.measure(brokers, side.topic(), period);
        side.meet();
        // A plug-in that had published nothing would have cost nothing.
        Map<Integer, Long> ends = traffic.awaitCaughtUp(brokers.get(0));
        if (side.hasPlugin()) {
            side.stage().tidemark().awaitOffsets(brokers.get(0), side.topic(), side.group(), ends);
        }
        return load;
    }

    /** The kernel maps the first megabytes of a file with small folios, which would make flushes look cheap. */
    private static void fillLog(Broker master) throws IOException {
        for (int i = 0; i < 32; i++) {
            // Each broker has a topic with its own name.
            master.admin().send(master.name(), 0, Map.of(), new byte[256 << 10]);
        }
    }

    private static void compare(Report report, String what, Sides<Double> figures, double target) {
        double ratio = figures.plugin() / figures.stock();
        report.target(
                String.format(
                        Locale.ROOT,
                        "%s: stock %.2f, plug-in %.2f; %.2f times stock, target at most %.2f",
                        what,
                        figures.stock(),
                        figures.plugin(),
                        ratio,
                        target),
                ratio <= target);
    }
}
