package io.tidemark.advice;

import io.tidemark.core.protocol.verdict.FailoverNote;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A broker's note, or the reason of its event: {@code kind: sentence (key=value ...)}. This is the only parser of those texts, which
 * the server's {@code TakeoverNote} describes.
 *
 * @param kind "" if the text names none
 */
public record BrokerNote(String kind, String sentence, Map<String, String> facts) {
    /** The kind of the note with which {@code tidemark redeliver} announces its messages. */
    public static final String REDELIVERY = "redelivery";

    /** A reason may have been cut off within its facts. */
    private static final Pattern PARTS = Pattern.compile("(?s)(?:([a-z-]+): )?(.*?)(?: \\((\\w+=[^()]*)\\)?)?");

    private static final Pattern FACT = Pattern.compile("(\\w+)=(\\S*)");

    public static BrokerNote parse(String text) {
        Matcher parts = PARTS.matcher(text);
        if (!parts.matches()) {
            throw new IllegalStateException("the pattern must match any text: " + text);
        }
        Map<String, String> facts = new LinkedHashMap<>();
        FACT.matcher(Objects.toString(parts.group(3), ""))
                .results()
                .forEach(fact -> facts.put(fact.group(1), fact.group(2)));
        return new BrokerNote(Objects.toString(parts.group(1), ""), parts.group(2), facts);
    }

    /** Parses the reason of an event in the history, which any release may have stored. */
    static BrokerNote parseStored(String reason) {
        return OlderNotes.complete(parse(reason));
    }

    /** Names an event of a group, in lower case. The plug-in's events have no kinds of their own, so their reasons tell them apart. */
    public static String title(String kind, String reason) {
        if (kind.equals("REWIND")) {
            return parseStored(reason).fact("reset").equals("lost") ? "reset lost" : "backward move";
        }
        return switch (kind.equals("CLAIM") ? parse(reason).kind() : "") {
            case "skipped" -> "skipped messages";
            case REDELIVERY, "delivered" -> "redelivery";
            case "dismissed" -> "dismissal";
            case "mixed-filters" -> "filters";
            default -> kind.toLowerCase(Locale.ROOT);
        };
    }

    /** Splits a notice at its first full stop, into its cause and the rest. That is its remedy with its facts, or "". */
    static List<String> causeAndRemedy(String notice) {
        int stop = notice.indexOf(". ");
        return stop < 0 ? List.of(notice, "") : List.of(notice.substring(0, stop), notice.substring(stop + 2));
    }

    /** Returns the group that the note is about, or "". */
    public String group() {
        return fact("group").matches("[-%|\\w]{1,255}") ? fact("group") : "";
    }

    /** Returns the facts of a promotion or restart, or of a later count of its gain. */
    public Optional<FailoverNote> failover() {
        if (facts.containsKey("event") && facts.containsKey("outcome")) {
            long repeats = number(facts.containsKey("repeats") ? "repeats" : "avoided");
            return Optional.of(new FailoverNote(fact("event"), fact("from"), fact("to"), fact("outcome"), repeats, 0));
        }
        return facts.containsKey("master") && facts.containsKey("mode")
                ? Optional.of(new FailoverNote(
                        "",
                        "",
                        fact("master"),
                        fact("mode").equals("full") ? "protected" : "observed",
                        number("repeats"),
                        number("skips")))
                : Optional.empty();
    }

    /** Up to 0.5.0, a plug-in counts each position that it moves, even if no consumer starts there. */
    boolean isUpperBound() {
        return number("consumed") > 0;
    }

    /** The oldest nodes record a claim without a kind. */
    boolean isClaim() {
        return kind.isEmpty() || kind.equals("claim");
    }

    /** Returns a fact's value, or "". */
    String fact(String key) {
        return facts.getOrDefault(key, "");
    }

    /** Returns a fact's number, or 0. */
    public long number(String key) {
        return fact(key).matches("[0-9]{1,15}") ? Long.parseLong(fact(key)) : 0;
    }
}
