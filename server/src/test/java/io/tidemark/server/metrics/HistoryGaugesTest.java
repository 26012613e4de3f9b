package io.tidemark.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tidemark.history.HistoryStatus;
import org.junit.jupiter.api.Test;

class HistoryGaugesTest {
    private HistoryStatus status = new HistoryStatus(HistoryStatus.State.UNAVAILABLE, 0, 0, 0);

    @Test
    void eachRefreshShowsTheCurrentStatus() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        HistoryGauges gauges = new HistoryGauges(registry, () -> status);
        assertThat(registry.scrape().lines())
                .contains("tidemark_history_state{state=\"UNAVAILABLE\"} 1.0", "tidemark_history_span_seconds 0.0");

        status = new HistoryStatus(HistoryStatus.State.FILLING, 4_096, System.currentTimeMillis() - 60_000, 2);
        gauges.refresh();

        assertThat(registry.scrape().lines())
                .contains(
                        "tidemark_history_state{state=\"UNAVAILABLE\"} 0.0",
                        "tidemark_history_state{state=\"FILLING\"} 1.0",
                        "tidemark_history_size_bytes 4096.0",
                        "tidemark_history_gaps 2.0");
        assertThat(registry.get("tidemark.history.span").gauge().value()).isGreaterThanOrEqualTo(60);
    }
}
