package io.tidemark.scenarios.cost;

import static java.util.Objects.requireNonNull;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.IdlePositions;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures what each kind of broker spends while idle, compares the throughput of a stock broker and a plug-in broker in
 * pairs of rounds, and times the plug-in's load. The order within a pair alternates, so that a drift of the machine affects both brokers alike.
 *
 * @param period the time for sending, and for consuming, in each round
 * @param withSlaves whether each of the two brokers has a slave during the rounds
 */
public record CostBenchmark(int pairs, Duration period, boolean withSlaves) implements Scenario {

    private static final int WARM_UP_PAIRS = 2;
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(20);
    private static final int LOADS = 3;
    private static final double THROUGHPUT_TARGET = 0.95;
    private static final Pattern LOAD_MILLIS = Pattern.compile("tidemark: attached .*loadMillis=(\\d+)");

    private record Round(Sample send, Sample consume) {}

    @Override
    public String name() {
        return "full-load";
    }

    @Override
    public String description() {
        return "throughput, CPU time and load time of a broker with 100,000 positions";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Report report = stage.report();
        stage.start(1);
        Map<BrokerKind, LoadedBroker> all = stage.onEach(BrokerKind.COMPARED, LoadedBroker::new);
        // A broker first writes its offsets 10 s after its start, and then compiles that code.
        Thread.sleep(IDLE_PERIOD.toMillis());
        for (Map.Entry<BrokerKind, LoadedBroker> broker : all.entrySet()) {
            long pid = broker.getValue().broker().process().process().pid();
            report.note("idle, " + broker.getKey().title() + ": "
                    + IdleCost.measure(pid, IDLE_PERIOD).describe());
        }
        // Its writes would slow the rounds of the other two.
        requireNonNull(all.get(BrokerKind.TUNED)).broker().kill();
        Sides<LoadedBroker> brokers =
                new Sides<>(requireNonNull(all.get(BrokerKind.STOCK)), requireNonNull(all.get(BrokerKind.PLUGIN)));
        if (withSlaves) {
            long pid = brokers.plugin().addSlave().process().process().pid();
            brokers.stock().addSlave();
            Thread.sleep(IDLE_PERIOD.toMillis());
            report.note("idle, slave with the plug-in: "
                    + IdleCost.measure(pid, IDLE_PERIOD).describe());
        }

        List<Sides<Round>> rounds = new ArrayList<>();
        for (int number = -WARM_UP_PAIRS; number < pairs; number++) {
            Sides<Round> pair = pair(brokers, number % 2 == 0);
            brokers.plugin().broker().awaitPluginState("ATTACHED");
            report.note(format(
                    "%s: messages/s of stock and plug-in: send %.0f, %.0f; consume %.0f, %.0f",
                    number < 0 ? "warm-up" : "pair " + (number + 1),
                    pair.stock().send().messagesPerSecond(),
                    pair.plugin().send().messagesPerSecond(),
                    pair.stock().consume().messagesPerSecond(),
                    pair.plugin().consume().messagesPerSecond()));
            if (number >= 0) {
                rounds.add(pair);
            }
        }
        summarize(
                report,
                "send",
                rounds.stream().map(pair -> pair.map(Round::send)).toList());
        summarize(
                report,
                "consume",
                rounds.stream().map(pair -> pair.map(Round::consume)).toList());

        brokers.stock().killSlave();
        brokers.plugin().killSlave();
        brokers.stock().broker().kill();
        for (int i = 0; i < LOADS; i++) {
            Duration load = timeLoad(brokers.plugin().broker());
            report.delay("load of " + IdlePositions.COUNT + " positions at start", load, Duration.ofSeconds(1));
        }
    }

    private Sides<Round> pair(Sides<LoadedBroker> brokers, boolean stockFirst) throws Exception {
        Round first = round(stockFirst ? brokers.stock() : brokers.plugin());
        Round second = round(stockFirst ? brokers.plugin() : brokers.stock());
        return stockFirst ? new Sides<>(first, second) : new Sides<>(second, first);
    }

    private Round round(LoadedBroker broker) throws Exception {
        return new Round(broker.send(period), broker.consume(period));
    }

    private void summarize(Report report, String what, List<Sides<Sample>> pairs) {
        ToDoubleFunction<Sides<Sample>> ratio =
                pair -> pair.plugin().messagesPerSecond() / pair.stock().messagesPerSecond();
        report.note(format(
                "%s, medians of stock and plug-in: %.0f, %.0f messages/s; %.1f, %.1f us of broker CPU time per message",
                what,
                median(pairs, pair -> pair.stock().messagesPerSecond()),
                median(pairs, pair -> pair.plugin().messagesPerSecond()),
                median(pairs, pair -> pair.stock().brokerMicrosPerMessage()),
                median(pairs, pair -> pair.plugin().brokerMicrosPerMessage())));
        report.note(format(
                "%s, median CPU time per second: %.1f ms in the plug-in's threads, %.1f ms in the Tidemark node",
                what,
                median(pairs, pair -> pair.plugin().pluginMillisPerSecond()),
                median(pairs, pair -> pair.plugin().tidemarkMillisPerSecond())));
        if (withSlaves) {
            report.note(format(
                    "%s, median CPU time per second: %.1f ms in the plug-in's threads of the slave",
                    what, median(pairs, pair -> pair.plugin().slavePluginMillisPerSecond())));
        }
        report.target(
                format(
                        "%s throughput: median %.1f %% of stock (pairs: %.1f to %.1f %%), target %.0f %%",
                        what,
                        100 * median(pairs, ratio),
                        100 * pairs.stream().mapToDouble(ratio).min().orElseThrow(),
                        100 * pairs.stream().mapToDouble(ratio).max().orElseThrow(),
                        100 * THROUGHPUT_TARGET),
                median(pairs, ratio) >= THROUGHPUT_TARGET);
    }

    private static Duration timeLoad(Broker broker) throws IOException, InterruptedException {
        broker.stop();
        broker.start();
        broker.process()
                .await(
                        broker + " logs its load time",
                        () -> LOAD_MILLIS
                                .matcher(String.join("\n", broker.log()))
                                .find());
        Matcher line = LOAD_MILLIS.matcher(String.join("\n", broker.log()));
        return Duration.ofMillis(
                Long.parseLong(line.results().findFirst().orElseThrow().group(1)));
    }

    private static double median(List<Sides<Sample>> pairs, ToDoubleFunction<Sides<Sample>> figure) {
        double[] sorted = pairs.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not a dependency of this module
    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
