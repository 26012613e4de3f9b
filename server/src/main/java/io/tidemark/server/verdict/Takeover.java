package io.tidemark.server.verdict;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A new master's note about its promotion or restart.
 *
 * @param sentence the text for operators
 * @param facts the event, both addresses, the avoided repeats and the outcome, as {@code key=value}
 * @param outcome one of {@link #OUTCOMES}
 * @param avoided the number of messages that were not repeated; 0 for an observer, which only estimates it
 */
public record Takeover(String sentence, String facts, String outcome, long avoided) {
    public static final List<String> OUTCOMES = List.of("protected", "kept", "stale", "late", "observed");

    private static final Pattern FACTS =
            Pattern.compile(" \\((event=\\S+ from=\\S* to=\\S+ avoided=(-?[0-9]{1,15}) outcome=("
                    + String.join("|", OUTCOMES) + "))[ )]");

    /** Parses a note's text. Returns empty for any other note. */
    public static Optional<Takeover> parse(String text) {
        Matcher facts = FACTS.matcher(text);
        if (!facts.find()) {
            return Optional.empty();
        }
        String outcome = facts.group(3);
        long avoided = outcome.equals("observed") ? 0 : Math.max(0, Long.parseLong(facts.group(2)));
        return Optional.of(new Takeover(text.substring(0, facts.start()), facts.group(1), outcome, avoided));
    }
}
