package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.IdlePositions;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Compares the CPU time of the queue report with that of the previous release, in two brokers that run at the same time. */
public final class ReportCostBenchmark implements Scenario {

    /** Twelve reports. Each measurement follows a warm-up of the same length. */
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private static final double RATIO_TARGET = 1.25;

    @Override
    public String name() {
        return "report";
    }

    @Override
    public String description() {
        return "CPU time of the queue report with 100,000 positions, against the previous release";
    }

    @Override
    public void run(Stage stage) throws Exception {
        List<Release> releases = Release.all();
        Path releasedJar =
                Build.released(releases.get(releases.size() - 1).version()).plugin();
        stage.start(1);
        Sides<Broker> brokers = stage.sideBySide(side -> new LoadedBroker(side).broker());
        Broker previous = brokers.stock();
        previous.stop();
        previous.installPlugin(releasedJar);
        previous.set("tidemarkServers", stage.tidemark().servers());
        previous.start();

        compare(stage, "no position has lag", previous, brokers.plugin());
        IdlePositions.addLag(stage.side(BrokerKind.STOCK), previous);
        IdlePositions.addLag(stage.side(BrokerKind.PLUGIN), brokers.plugin());
        compare(stage, "all positions have lag", previous, brokers.plugin());
    }

    private static void compare(Stage stage, String state, Broker previous, Broker current)
            throws IOException, InterruptedException {
        Thread.sleep(PERIOD.toMillis());
        double previousStart = reportMillis(previous);
        double currentStart = reportMillis(current);
        Thread.sleep(PERIOD.toMillis());
        double before = (reportMillis(previous) - previousStart) / PERIOD.toSeconds();
        double now = (reportMillis(current) - currentStart) / PERIOD.toSeconds();
        String figures = String.format(
                Locale.ROOT,
                "%s: %.1f ms per second against %.1f, ratio %.2f, target %.2f",
                state,
                now,
                before,
                now / before,
                RATIO_TARGET);
        stage.report().target(figures, now <= RATIO_TARGET * before);
    }

    private static double reportMillis(Broker broker) throws IOException {
        return CpuTime.ofThreads(broker.process().process().pid(), "tidemark-report")
                        .toNanos()
                / 1e6;
    }
}
