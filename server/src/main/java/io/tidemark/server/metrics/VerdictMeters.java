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
                .description(
                        "1 if the broker's state is `PROTECTED`, which means that consumers would keep their progress if the master failed now. "
                                + "Otherwise 0.")
                .register(registry);
        this.verdict = MultiGauge.builder("tidemark.broker.verdict")
                .description(
                        "Always 1. The label `verdict` is the broker's state: `PROTECTED`, `UNPROTECTED` or `UNKNOWN`. A broker that is `OBSERVING` or"
                                + " `NOT COVERED` is labelled `UNPROTECTED`. If the broker is not protected, the label `kind` holds a code that says why.")
                .register(registry);
        this.observing = MultiGauge.builder("tidemark.broker.observing")
                .description(
                        "1 if the broker's master and slaves all run in observe mode. The gauge ignores a master or slave whose mode Tidemark does not"
                                + " know.")
                .register(registry);
        this.repeats = MultiGauge.builder("tidemark.broker.failover.repeats")
                .description(
                        "Estimated number of messages that consumers would get again if the master failed now. The estimate assumes that all consumers"
                                + " restart or rebalance. The series labelled `tidemark=\"with\"` assumes Tidemark's protection, and `tidemark=\"without\"` "
                                + "assumes none. If Tidemark cannot make an estimate, that estimate's series is absent.")
                .register(registry);
        this.behind = MultiGauge.builder("tidemark.broker.standby.behind")
                .description(
                        "Each slave keeps a copy of Tidemark's offsets in case it is promoted. This is how many seconds the slowest slave's copy is behind. The series is absent if "
                                + "Tidemark does not know how far behind the slaves are.")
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
                                .description(
                                        "Number of times that the broker has failed over, or that its master has restarted. The label `outcome` says whether consumers"
                                                + " kept their progress. Every running node counts each failover or restart, so aggregate the nodes with `max`, not with `sum`.")
                                .tags("broker", broker, "outcome", outcome),
                        totals.byOutcome().getOrDefault(outcome, 0L)));
            }
            current.add(raise(
                    Counter.builder("tidemark.broker.repeats.avoided")
                            .description(
                                    "Number of repeated messages that Tidemark has prevented in the broker's failovers and restarts.")
                            .tags("broker", broker),
                    totals.avoided()));
            current.add(raise(
                    Counter.builder("tidemark.broker.skips.avoided")
                            .description(
                                    "Number of messages that Tidemark has saved from being skipped. Without Tidemark, a consumer that keeps running through a "
                                            + "failover can skip messages.")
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
