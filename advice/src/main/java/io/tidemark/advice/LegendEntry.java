package io.tidemark.advice;

import java.util.List;

/** An entry of the report's legend. */
public record LegendEntry(String term, String meaning) {
    static final String NOT_COUNTED =
            "Even with Tidemark, restarted consumers also repeat their last pull (up to 10 s for a"
                    + " lite pull consumer), and usually the messages of up to 0.3 s before that.";

    static final List<LegendEntry> LEGEND = List.of(
            new LegendEntry(
                    "Observing",
                    "The broker only reports to Tidemark. It and its consumers do not depend on Tidemark."),
            new LegendEntry(
                    "Full mode", "A broker that restarts or takes over loads the consumer offsets from Tidemark."),
            new LegendEntry(
                    "Keep running",
                    "The consumers outlive the failover. They repeat only delayed and timer messages, retries,"
                            + " rechecked transactions, and what they read with POP."),
            new LegendEntry(
                    "Restart",
                    "The consumers restart too, and repeat everything since the offsets that the new master has."
                            + " That includes messages that a group's filter leaves out."),
            new LegendEntry(
                    "Peak", "The most messages that a failover without Tidemark would have repeated in the period."),
            new LegendEntry("Not counted", NOT_COUNTED));
}
