package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.run.IdlePositions;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/** Compares the plug-in's threads with those of 0.6.0, in two idle brokers that run at the same time. */
public record ThreadCostBenchmark(boolean hasLargeTable) implements Scenario {

    /** The measurement follows a warm-up of the same length. */
    private static final Duration PERIOD = Duration.ofSeconds(45);

    private static final double RATIO_TARGET = 0.4;
    private static final int WAKE_UPS_TARGET = 60;

    /** Both per second. */
    private record Cost(double millis, long wakeUps) {}

    @Override
    public String name() {
        return hasLargeTable ? "threads-large" : "threads";
    }

    @Override
    public String description() {
        return "CPU time and wake-ups of the idle plug-in, against 0.6.0";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Path releasedJar = Build.released("0.6.0").plugin();
        stage.start(1);
        Sides<Cost> costs = stage.sideBySide(side -> measure(side, releasedJar));
        Cost before = costs.stock();
        Cost now = costs.plugin();
        double ratio = now.millis() / before.millis();
        stage.report()
                .target(
                        String.format(
                                Locale.ROOT,
                                "%.1f ms per second against %.1f, ratio %.2f, target %.2f",
                                now.millis(),
                                before.millis(),
                                ratio,
                                RATIO_TARGET),
                        ratio <= RATIO_TARGET);
        stage.report()
                .target(
                        "%d wake-ups per second against %d, target %d"
                                .formatted(now.wakeUps(), before.wakeUps(), WAKE_UPS_TARGET),
                        now.wakeUps() <= WAKE_UPS_TARGET);
    }

    private Cost measure(Side side, Path releasedJar) throws Exception {
        Broker broker = LoadedBroker.install(side, "broker");
        if (hasLargeTable) {
            IdlePositions.startWith(side, broker);
        } else {
            new Trial(side).begin(broker, Trial.MESSAGES, Trial.MESSAGES);
        }
        broker.stop();
        if (!side.hasPlugin()) {
            broker.installPlugin(releasedJar);
            broker.set("tidemarkServers", side.stage().tidemark().servers());
        }
        broker.start();
        side.meet();
        Thread.sleep(PERIOD.toMillis());

        long pid = broker.process().process().pid();
        Duration cpu = CpuTime.ofPluginThreads(pid);
        long wakeUps = CpuTime.pluginWakeUps(pid);
        Thread.sleep(PERIOD.toMillis());
        return new Cost(
                CpuTime.ofPluginThreads(pid).minus(cpu).toNanos() / 1e6 / PERIOD.toSeconds(),
                (CpuTime.pluginWakeUps(pid) - wakeUps) / PERIOD.toSeconds());
    }
}
