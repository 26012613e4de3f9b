package io.tidemark.server.verdict;

import io.tidemark.advice.BrokerNote;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The totals of one broker's takeovers since this node started.
 *
 * @param byOutcome the number of takeovers; an outcome without any is absent
 * @param avoided the number of messages that were not repeated
 * @param skipsAvoided the number of messages that surviving consumers did not skip
 */
public record Takeovers(Map<String, Long> byOutcome, long avoided, long skipsAvoided) {
    static final Takeovers NONE = new Takeovers(Map.of(), 0, 0);

    /** Returns what a note adds to the totals, or empty if it is about neither a takeover nor the consumers after it. */
    static Optional<Takeovers> in(String note) {
        return BrokerNote.parse(note)
                .failover()
                .filter(one -> TakeoverNote.OUTCOMES.contains(one.outcome())
                        && !(one.event().isEmpty() && one.isObserved()))
                .map(one -> new Takeovers(
                        one.event().isEmpty() ? Map.of() : Map.of(one.outcome(), 1L),
                        one.isObserved() ? 0 : one.repeats(),
                        one.skips()));
    }

    Takeovers plus(Takeovers more) {
        Map<String, Long> counts = new HashMap<>(byOutcome);
        more.byOutcome.forEach((outcome, count) -> counts.merge(outcome, count, Long::sum));
        return new Takeovers(Map.copyOf(counts), avoided + more.avoided, skipsAvoided + more.skipsAvoided);
    }
}
