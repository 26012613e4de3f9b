package io.tidemark.server.verdict;

import java.util.HashMap;
import java.util.Map;

/**
 * The totals of one broker's takeovers since this node started.
 *
 * @param byOutcome the number of takeovers; an outcome without any is absent
 * @param avoided the number of messages that were not repeated
 */
public record Takeovers(Map<String, Long> byOutcome, long avoided) {
    static final Takeovers NONE = new Takeovers(Map.of(), 0);

    Takeovers plus(Takeover takeover) {
        Map<String, Long> counts = new HashMap<>(byOutcome);
        counts.merge(takeover.outcome(), 1L, Long::sum);
        return new Takeovers(Map.copyOf(counts), avoided + takeover.avoided());
    }
}
