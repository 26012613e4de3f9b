package io.tidemark.server.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;

/** Creates timers with common histogram buckets, from a fast fsync up to the node's 3 s response deadline. */
final class LatencyTimers {

    private static final Duration[] BOUNDS = {
        Duration.ofNanos(250_000),
        Duration.ofNanos(500_000),
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(4),
        Duration.ofMillis(8),
        Duration.ofMillis(16),
        Duration.ofMillis(32),
        Duration.ofMillis(64),
        Duration.ofMillis(125),
        Duration.ofMillis(250),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(3)
    };

    private LatencyTimers() {}

    static Timer.Builder timer(String name, String description) {
        return Timer.builder(name).description(description).serviceLevelObjectives(BOUNDS);
    }

    /** Registers the timer for one stage of the commit path. */
    static Timer commitStage(String stage, MeterRegistry registry) {
        return timer(
                        "tidemark.commit.stage",
                        "The time that commits spend in each `stage`: `queue`, `log` or `answer`. On the leader, the histogram includes the commits "
                                + "that followers have forwarded to the leader.")
                .tag("stage", stage)
                .register(registry);
    }
}
