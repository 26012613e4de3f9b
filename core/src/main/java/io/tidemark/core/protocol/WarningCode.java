package io.tidemark.core.protocol;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The code of a node's warning on which programs act. The protocol gives each warning as a line of text, and documents the code in
 * it, such as {@code (code=log-full)}. This is the only writer and reader of that form. No decision of a node depends on a warning.
 */
public enum WarningCode {
    /** The node rejects all writes while it leads. */
    LOG_FULL("log-full"),

    /** The node stores no entries, and so counts for no majority. */
    LOG_STALLED("log-stalled"),

    /** The leader names members that apply nothing. */
    FOLLOWERS_STALLED("followers-stalled"),

    /** The node waits for {@code cluster form}. */
    NO_CLUSTER("no-cluster"),

    /** The nodes of one site form several clusters. */
    SPLIT("split");

    private static final Pattern FORM = Pattern.compile("\\(code=([a-z-]+)(?: nodes=([^ )]+))?\\)");

    private final String token;

    WarningCode(String token) {
        this.token = token;
    }

    /** Returns what follows the sentence of a warning with this code. */
    public String suffix() {
        return " (code=" + token + ")";
    }

    /** Returns what follows the sentence of a warning with this code that is about these nodes. */
    public String suffix(List<String> nodes) {
        return " (code=" + token + " nodes=" + String.join(",", nodes) + ")";
    }

    /** Whether a warning has this code. */
    public boolean isIn(String warning) {
        return isIn(List.of(warning));
    }

    /** Whether one of the warnings has this code. */
    public boolean isIn(List<String> warnings) {
        return find(warnings).findAny().isPresent();
    }

    /** Returns the nodes that the warnings with this code are about. */
    public List<String> nodesIn(List<String> warnings) {
        return find(warnings)
                .filter(code -> code.group(2) != null)
                .flatMap(code -> Stream.of(code.group(2).split(",", -1)))
                .toList();
    }

    private Stream<MatchResult> find(List<String> warnings) {
        return warnings.stream()
                .flatMap(warning -> FORM.matcher(warning).results())
                .filter(code -> code.group(1).equals(token));
    }
}
