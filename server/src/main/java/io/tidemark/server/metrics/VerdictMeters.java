package io.tidemark.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.server.verdict.TakeoverNote;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The series of each broker's verdict and takeovers. Not thread-safe. */
final class VerdictMeters {
    private final MeterRegistry registry;
    private final BrokerMembers members;
    private final MultiGauge isProtected;
    private final MultiGauge verdict;
    private final MultiGauge observing;
    private final MultiGauge repeats;
    private final MultiGauge behind;

    /** The counters of the last sample. */
    private Set<Counter> counters = Set.of();

    VerdictMeters(MeterRegistry registry, BrokerMembers members) {
        this.registry = registry;
        this.members = members;
        this.isProtected = MultiGauge.builder("tidemark.broker.protected")
                .description("1 if the broker's next failover is protected")
                .register(registry);
        this.verdict = MultiGauge.builder("tidemark.broker.verdict")
                .description("1, with the broker's verdict and the kind of its cause as labels")
                .register(registry);
        this.observing = MultiGauge.builder("tidemark.broker.observing")
                .description("1 if all of the broker's members only observe")
                .register(registry);
        this.repeats = MultiGauge.builder("tidemark.broker.failover.repeats")
                .description("Messages that a failover would repeat now, with and without Tidemark")
                .register(registry);
        this.behind = MultiGauge.builder("tidemark.broker.standby.behind")
                .description("How far the broker's slowest standby is behind")
                .baseUnit("seconds")
                .register(registry);
    }

    /** Takes a new sample, and removes the series of forgotten brokers. */
    void refresh() {
        List<BrokerVerdict> brokers = members.verdicts();
        set(isProtected, brokers, broker -> row(broker, broker.verdict() == Verdict.PROTECTED ? 1 : 0));
        set(
                verdict,
                brokers,
                broker -> row(broker, 1, "verdict", broker.verdict().name(), "kind", broker.kind()));
        set(observing, brokers, broker -> row(broker, broker.observing() ? 1 : 0));
        set(
                repeats,
                brokers,
                broker -> Stream.concat(
                        row(broker, (double) broker.repeatsWithout(), "tidemark", "without"),
                        row(broker, (double) broker.repeatsWith(), "tidemark", "with")));
        set(behind, brokers, broker -> row(broker, behindMillis(broker) / 1e3));
        refreshCounters();
    }

    /** Every series starts at 0, because Prometheus sees no increase in a series' first sample. */
    private void refreshCounters() {
        Set<Counter> current = new HashSet<>();
        members.takeovers().forEach((broker, totals) -> {
            for (String outcome : TakeoverNote.OUTCOMES) {
                current.add(raise(
                        Counter.builder("tidemark.broker.takeovers")
                                .description("Promotions and restarts of the broker's master")
                                .tags("broker", broker, "outcome", outcome),
                        totals.byOutcome().getOrDefault(outcome, 0L)));
            }
            current.add(raise(
                    Counter.builder("tidemark.broker.repeats.avoided")
                            .description("Messages that the broker's takeovers would have repeated without Tidemark")
                            .tags("broker", broker),
                    totals.avoided()));
            current.add(raise(
                    Counter.builder("tidemark.broker.skips.avoided")
                            .description("Messages that consumers would have skipped after the broker's takeovers")
                            .tags("broker", broker),
                    totals.skipsAvoided()));
        });
        counters.stream().filter(counter -> !current.contains(counter)).forEach(registry::remove);
        counters = current;
    }

    private Counter raise(Counter.Builder series, long total) {
        Counter counter = series.register(registry);
        counter.increment(Math.max(0, total - counter.count()));
        return counter;
    }

    private static long behindMillis(BrokerVerdict broker) {
        return broker.members().stream()
                .mapToLong(BrokerVerdict.Member::behindMillis)
                .max()
                .orElse(-1);
    }

    /** Returns no row for a negative value, which means unknown. */
    private static Stream<MultiGauge.Row<Number>> row(BrokerVerdict broker, double value, String... labels) {
        return value < 0
                ? Stream.empty()
                : Stream.of(MultiGauge.Row.of(Tags.of(labels).and("broker", broker.broker()), value));
    }

    private static void set(
            MultiGauge gauge,
            List<BrokerVerdict> brokers,
            Function<BrokerVerdict, Stream<MultiGauge.Row<Number>>> rows) {
        gauge.register(brokers.stream().flatMap(rows).toList(), true);
    }
}
