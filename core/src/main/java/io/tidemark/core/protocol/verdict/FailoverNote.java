package io.tidemark.core.protocol.verdict;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a broker's note says about a promotion or restart; docs/reference/verdict-protocol.md has the texts.
 *
 * @param event "promotion" or "restart"; "" for a later note about the consumers that survived one
 * @param master the address of the new master
 * @param outcome such as "protected"; "observed" if the figures are what the full mode would have avoided
 */
public record FailoverNote(String event, String from, String master, String outcome, long repeats, long skips) {
    private static final Pattern TAKEOVER =
            Pattern.compile(" \\(event=(\\S+) from=(\\S*) to=(\\S+) avoided=(-?[0-9]{1,15}) outcome=([a-z-]+)[ )]");
    private static final Pattern SURVIVORS =
            Pattern.compile(" \\(master=(\\S+) skips=([0-9]{1,15}) mode=(full|observe)[ )]");

    /** An observer's fact "avoided" is 0, and only its sentence has the estimate. */
    private static final Pattern ESTIMATE = Pattern.compile("would have saved ([0-9]{1,15}) ");

    /** Parses a note's text or its event's reason. Returns empty for any other text. */
    public static Optional<FailoverNote> parse(String text) {
        Matcher facts = TAKEOVER.matcher(text);
        if (facts.find()) {
            Matcher estimate = ESTIMATE.matcher(text);
            long repeats = Math.max(0, Long.parseLong(estimate.find() ? estimate.group(1) : facts.group(4)));
            return Optional.of(
                    new FailoverNote(facts.group(1), facts.group(2), facts.group(3), facts.group(5), repeats, 0));
        }
        Matcher survivors = SURVIVORS.matcher(text);
        if (!survivors.find()) {
            return Optional.empty();
        }
        String outcome = survivors.group(3).equals("full") ? "protected" : "observed";
        return Optional.of(
                new FailoverNote("", "", survivors.group(1), outcome, 0, Long.parseLong(survivors.group(2))));
    }

    public boolean isObserved() {
        return outcome.equals("observed");
    }
}
