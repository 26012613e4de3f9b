package io.tidemark.advice;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the facts that earlier jars and nodes stored in the history only as a sentence. Those sentences can no longer change. Today's texts have codes
 * and fields instead, so no other class matches a sentence.
 */
final class OlderNotes {
    /** Nodes up to 0.6.0. */
    private static final Pattern CLAIM = Pattern.compile("((\\S+) is the (?:acting )?master)(?: in epoch ([0-9]+))?");

    /** Observers up to 0.5.0. */
    private static final Pattern ESTIMATE = Pattern.compile("would have saved ([0-9]{1,15}) repeated");

    /** Observers up to 0.6.0. */
    private static final String NO_ESTIMATE = "cannot tell ";

    /** Jars up to 0.7.0. */
    private static final String RESET_LOST = "reset lost";

    private OlderNotes() {}

    /** Returns the note as this release would record it. */
    static BrokerNote complete(BrokerNote note) {
        Map<String, String> facts = new LinkedHashMap<>(note.facts());
        Matcher claim = CLAIM.matcher(note.sentence());
        if (note.isClaim() && claim.matches()) {
            facts.putIfAbsent("master", claim.group(2));
            facts.putIfAbsent("epoch", claim.group(3) == null ? "0" : claim.group(3));
            return new BrokerNote(note.kind(), claim.group(1), facts);
        }
        if (note.sentence().startsWith(RESET_LOST)) {
            facts.putIfAbsent("reset", "lost");
        }
        if (note.kind().equals("observed")) {
            Matcher estimate = ESTIMATE.matcher(note.sentence());
            if (estimate.find()) {
                facts.putIfAbsent("repeats", estimate.group(1));
            } else if (note.sentence().startsWith(NO_ESTIMATE)) {
                facts.putIfAbsent("estimate", "none");
            }
        }
        return new BrokerNote(note.kind(), note.sentence(), facts);
    }
}
