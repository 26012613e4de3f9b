package io.tidemark.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.history.HistoryStatus;
import java.util.function.Supplier;

/** Gauges of this node's history. All gauges in one scrape come from the same sample. */
final class HistoryGauges {
    private final Supplier<HistoryStatus> source;
    private volatile HistoryStatus status;

    HistoryGauges(MeterRegistry registry, Supplier<HistoryStatus> source) {
        this.source = source;
        this.status = source.get();
        for (HistoryStatus.State state : HistoryStatus.State.values()) {
            Gauge.builder("tidemark.history.state", () -> status.state() == state ? 1 : 0)
                    .description(
                            "The state of the node's history, in the label `state`. Each possible state has a series, whose value is 1 for the current "
                                    + "state and 0 for every other state.")
                    .tag("state", state.name())
                    .register(registry);
        }
        Gauge.builder("tidemark.history.size", () -> status.bytes())
                .description("Size of the node's history on disk.")
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder("tidemark.history.span", () -> spanSeconds(status.knownSinceMillis()))
                .description("How far into the past the node's history reaches, or 0 if the node has no history.")
                .baseUnit("seconds")
                .register(registry);
        Gauge.builder("tidemark.history.gaps", () -> status.gaps())
                .description(
                        "Number of gaps in the node's history. A gap is a period whose changes to offsets are missing from this node's history.")
                .register(registry);
    }

    /** Takes a new sample. */
    void refresh() {
        status = source.get();
    }

    private static double spanSeconds(long sinceMillis) {
        return sinceMillis == 0 ? 0 : Math.max(0, System.currentTimeMillis() - sinceMillis) / 1e3;
    }
}
