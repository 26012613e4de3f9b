package io.tidemark.server.verdict;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The totals of one broker's takeovers since this node started.
 *
 * @param byOutcome the number of takeovers; an outcome without any is absent
 * @param avoided the number of messages that were not repeated
 * @param skipsAvoided the number of messages that surviving consumers did not skip
 */
public record Takeovers(Map<String, Long> byOutcome, long avoided, long skipsAvoided) {
    static final Takeovers NONE = new Takeovers(Map.of(), 0, 0);

    private static final Pattern SURVIVORS = Pattern.compile(" \\(master=\\S+ skips=([0-9]{1,15}) mode=full[ )]");

    /** Returns what a note adds to the totals, or empty if it is about neither a takeover nor its surviving consumers. */
    static Optional<Takeovers> in(String note) {
        Matcher survivors = SURVIVORS.matcher(note);
        return survivors.find()
                ? Optional.of(new Takeovers(Map.of(), 0, Long.parseLong(survivors.group(1))))
                : Takeover.parse(note).map(one -> new Takeovers(Map.of(one.outcome(), 1L), one.avoided(), 0));
    }

    Takeovers plus(Takeovers more) {
        Map<String, Long> counts = new HashMap<>(byOutcome);
        more.byOutcome.forEach((outcome, count) -> counts.merge(outcome, count, Long::sum));
        return new Takeovers(Map.copyOf(counts), avoided + more.avoided, skipsAvoided + more.skipsAvoided);
    }
}
