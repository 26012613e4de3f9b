package io.tidemark.scenarios.cost;

import static java.util.Objects.requireNonNull;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Runs RocketMQ's own benchmark at full speed on a stock broker, on one with the plug-in, and on a second stock broker that shows the noise.
 * They take turns, in an order that rotates, so that a drift of the machine affects all alike.
 *
 * @param period the measured time of each turn
 */
public record ExampleBenchmark(boolean hasController, int rounds, Duration period) implements Scenario {
    private static final List<BrokerKind> KINDS = List.of(BrokerKind.STOCK, BrokerKind.PLUGIN, BrokerKind.CONTROL);
    private static final int WARM_UP_ROUNDS = 3;
    private static final double THROUGHPUT_TARGET = 0.97;

    @Override
    public String name() {
        return hasController ? "example-controller" : "example";
    }

    @Override
    public String description() {
        return "throughput of the Producer and Consumer of rocketmq-example";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = hasController
                ? new Replication.Controller(
                        new FreePorts().next(Installation.HOST), false, ExampleLoad.RELEASE, Intervals.DEFAULT)
                : null;
        stage.start(1, ExampleLoad.RELEASE, replication == null ? Map.of() : replication.nameServerSettings());
        Map<BrokerKind, ExampleLoad> loads = new EnumMap<>(BrokerKind.class);
        Map<BrokerKind, List<Sample>> samples = new EnumMap<>(BrokerKind.class);
        for (BrokerKind kind : KINDS) {
            loads.put(kind, new ExampleLoad(stage.side(kind), replication));
        }
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (int turn = 0; turn < KINDS.size(); turn++) {
                BrokerKind kind = KINDS.get(Math.floorMod(round + turn, KINDS.size()));
                Sample sample = requireNonNull(loads.get(kind)).turn(period);
                stage.report()
                        .note("%s, %s: %d messages/s"
                                .formatted(
                                        round < 0 ? "warm-up" : "round " + (round + 1),
                                        kind.title(),
                                        Math.round(sample.messagesPerSecond())));
                if (round >= 0) {
                    samples.computeIfAbsent(kind, first -> new ArrayList<>()).add(sample);
                }
            }
        }
        summarize(stage.report(), samples);
    }

    private static void summarize(Report report, Map<BrokerKind, List<Sample>> samples) {
        samples.forEach((kind, ofKind) -> report.note(String.format(
                Locale.ROOT,
                "%s, medians: %.0f messages/s, %.1f us of the master's CPU time per message",
                kind.title(),
                median(ofKind, Sample::messagesPerSecond),
                median(ofKind, Sample::brokerMicrosPerMessage))));
        List<Sample> stock = requireNonNull(samples.get(BrokerKind.STOCK));
        List<Sample> control = requireNonNull(samples.get(BrokerKind.CONTROL));
        List<Sample> plugin = requireNonNull(samples.get(BrokerKind.PLUGIN));
        report.note(String.format(
                Locale.ROOT,
                "median CPU time per second: %.1f ms in the master's plug-in, %.1f ms in the slave's, %.1f ms in the node",
                median(plugin, Sample::pluginMillisPerSecond),
                median(plugin, Sample::slavePluginMillisPerSecond),
                median(plugin, Sample::tidemarkMillisPerSecond)));
        report.note(String.format(
                Locale.ROOT, "noise: the second stock broker has %.1f %% of the first", 100 * ratio(control, stock)));
        double ratio = (ratio(plugin, stock) + ratio(plugin, control)) / 2;
        report.target(
                String.format(
                        Locale.ROOT,
                        "throughput with the plug-in: %.1f %% of the stock brokers', target %.0f %%",
                        100 * ratio,
                        100 * THROUGHPUT_TARGET),
                ratio >= THROUGHPUT_TARGET);
    }

    /** Returns the median of the rounds' ratios of throughput. */
    private static double ratio(List<Sample> samples, List<Sample> base) {
        return median(IntStream.range(0, base.size())
                .mapToDouble(
                        i -> samples.get(i).messagesPerSecond() / base.get(i).messagesPerSecond()));
    }

    private static double median(List<Sample> samples, ToDoubleFunction<Sample> figure) {
        return median(samples.stream().mapToDouble(figure));
    }

    private static double median(DoubleStream figures) {
        double[] sorted = figures.sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
