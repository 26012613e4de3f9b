package io.tidemark.advice;

import java.util.List;

/** An entry of the report's legend. */
public record Term(String term, String meaning) {
    static final String NOT_COUNTED =
            "Even with Tidemark, restarted consumers also repeat their last pull (up to 10 s for a"
                    + " lite pull consumer), and usually the messages of up to 0.3 s before that.";

    static final List<Term> LEGEND = List.of(
            new Term(
                    "Observing",
                    "The broker only reports to Tidemark. It and its consumers do not depend on Tidemark."),
            new Term("Full mode", "A broker that restarts or takes over loads the consumer offsets from Tidemark."),
            new Term(
                    "Keep running",
                    "The consumers outlive the failover. They repeat only delayed and timer messages, retries,"
                            + " rechecked transactions, and what they read with POP."),
            new Term(
                    "Restart",
                    "The consumers restart too, and repeat everything since the offsets that the new master has."
                            + " That includes messages that a group's filter leaves out."),
            new Term("Peak", "The most messages that a failover without Tidemark would have repeated in the period."),
            new Term("Not counted", NOT_COUNTED));
}
