package io.tidemark.server.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tidemark.advice.Skip;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.server.verdict.SkipReader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The gauge of skipped messages. A scrape shows the last read of the history, and starts the next one if that is due. */
final class SkipMeters {

    private static final long READ_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final MultiGauge skipped;
    private final Supplier<SkipReader> reader;
    private final BrokerMembers members;
    private final LongSupplier nowMillis;
    private long dueNanos = System.nanoTime();
    private volatile List<Skip> skips = List.of();

    SkipMeters(MeterRegistry registry, Supplier<SkipReader> reader, BrokerMembers members, LongSupplier nowMillis) {
        this.reader = reader;
        this.members = members;
        this.nowMillis = nowMillis;
        this.skipped = MultiGauge.builder("tidemark.broker.skipped.messages")
                .description("Messages that groups have skipped, and that are neither delivered nor dismissed")
                .register(registry);
    }

    void refresh() {
        if (System.nanoTime() - dueNanos >= 0 && !members.verdicts().isEmpty()) {
            dueNanos = System.nanoTime() + READ_NANOS;
            reader.get().read((failovers, history) -> {
                if (!failovers.leftOut()) {
                    skips = history.skips(nowMillis.getAsLong(), members.facts(), failovers);
                }
            });
        }
        Map<Tags, Long> open = skips.stream()
                .filter(skip -> skip.state() == Skip.State.OPEN)
                .collect(Collectors.toMap(
                        skip -> Tags.of("broker", skip.broker(), "cause", skip.cause()), Skip::messages, Long::sum));
        skipped.register(
                open.entrySet().stream()
                        .map(row -> MultiGauge.Row.of(row.getKey(), row.getValue()))
                        .toList(),
                true);
    }
}
