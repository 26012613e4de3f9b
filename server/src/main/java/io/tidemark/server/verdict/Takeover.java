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
 */
public record Takeover(String sentence, String facts) {
    public static final List<String> OUTCOMES = List.of("protected", "kept", "stale", "late", "observed");

    private static final Pattern FACTS =
            Pattern.compile(" \\((event=\\S+ from=\\S* to=\\S+ avoided=\\S+ outcome=[a-z-]+)[ )]");

    /** Parses a note's text. Returns empty for any other note. */
    public static Optional<Takeover> parse(String text) {
        Matcher facts = FACTS.matcher(text);
        return facts.find()
                ? Optional.of(new Takeover(text.substring(0, facts.start()), facts.group(1)))
                : Optional.empty();
    }
}
