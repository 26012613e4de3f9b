package io.tidemark.core.protocol.verdict;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An exception to a broker's verdict: a kind of progress that the broker has, and that Tidemark does not protect.
 *
 * @param kind a short, stable name, such as "broadcasting"; later plug-ins can add kinds
 * @param description the progress and what can happen to it, as sentences
 * @param remedy what to do, as sentences
 * @param members the addresses of the members that have it
 * @param groups some of the groups that have it; empty unless the account may read all groups
 * @param groupCount the number of all those groups; 0 if the exception is not about known groups
 * @param repeats at most how many messages it would add to the verdict's repeats now; -1 if unknown
 */
public record Uncovered(
        String kind,
        String description,
        String remedy,
        List<String> members,
        List<String> groups,
        long groupCount,
        long repeats) {
    /** The kind of the pull consumers that commit on a timer. */
    public static final String LATE_COMMITS = "late-commits";

    static final String PREVIOUS_SECRET = "previous-secret";

    /** Whether this is a risk in the plug-in's settings, and not progress that the repeats leave out. */
    public boolean concernsSettings() {
        return kind.equals("misspelt-setting") || kind.equals("one-server") || kind.equals(PREVIOUS_SECRET);
    }

    public Uncovered {
        Stream.of(kind, description, remedy).forEach(Objects::requireNonNull);
        members = List.copyOf(members);
        groups = List.copyOf(groups);
    }

    Uncovered withoutGroups() {
        return new Uncovered(kind, description, remedy, members, List.of(), groupCount, repeats);
    }
}
