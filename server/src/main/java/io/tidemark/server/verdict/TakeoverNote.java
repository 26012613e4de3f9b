package io.tidemark.server.verdict;

import io.tidemark.advice.BrokerNote;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A new master's note about its promotion or restart.
 *
 * @param sentence the text for operators
 * @param facts the event, both addresses, the avoided repeats and the outcome, as {@code key=value}
 */
public record TakeoverNote(String sentence, String facts) {
    public static final List<String> OUTCOMES = List.of("protected", "kept", "stale", "late", "observed");

    private static final Pattern FACTS_KEPT =
            Pattern.compile("event|from|to|avoided|outcome|repeats|estimate|consumed|master|skips|mode");

    /** Parses an event's reason. Returns empty for any other note. */
    public static Optional<TakeoverNote> parse(String text) {
        BrokerNote note = BrokerNote.parse(text);
        return note.failover()
                .map(failover -> new TakeoverNote(
                        note.kind() + ": " + note.sentence(),
                        note.facts().entrySet().stream()
                                .filter(fact ->
                                        FACTS_KEPT.matcher(fact.getKey()).matches())
                                .map(String::valueOf)
                                .collect(Collectors.joining(" "))));
    }
}
