package io.tidemark.scenarios.traffic;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a group consumed, compared with the broker's log.
 *
 * @param consumed the number of distinct messages that were consumed
 * @param skipped the number of messages in the log that were never consumed
 * @param duplicates the number of deliveries after a message's first
 */
public record Tally(int consumed, int skipped, int duplicates) {

    /** Counts by message id. A message that the broker has lost from its log is not a skip. */
    public static Tally of(Collection<Long> stored, List<Long> deliveries) {
        Set<Long> distinct = new HashSet<>(deliveries);
        int skipped = (int) stored.stream().filter(id -> !distinct.contains(id)).count();
        return new Tally(distinct.size(), skipped, deliveries.size() - distinct.size());
    }

    /** Returns what was added since an earlier tally of the same journal. */
    public Tally since(Tally earlier) {
        return new Tally(consumed - earlier.consumed, skipped - earlier.skipped, duplicates - earlier.duplicates);
    }
}
