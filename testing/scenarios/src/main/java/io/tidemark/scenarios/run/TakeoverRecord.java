package io.tidemark.scenarios.run;

import java.util.Optional;
import java.util.regex.Pattern;

/** The facts of a promotion or restart in a broker's history. */
public record TakeoverRecord(String event, String from, String to, long avoided, String outcome) {

    private static final Pattern FACTS =
            Pattern.compile("event=(\\w+) from=(\\S+) to=(\\S+) avoided=(\\d+) outcome=(\\w+)");

    /** Returns the record in the reason of a history event, if it has one. */
    static Optional<TakeoverRecord> in(String reason) {
        return FACTS.matcher(reason)
                .results()
                .findFirst()
                .map(facts -> new TakeoverRecord(
                        facts.group(1),
                        facts.group(2),
                        facts.group(3),
                        Long.parseLong(facts.group(4)),
                        facts.group(5)));
    }

    @Override
    public String toString() {
        return "%s %s, %d avoided".formatted(event, outcome, avoided);
    }
}
