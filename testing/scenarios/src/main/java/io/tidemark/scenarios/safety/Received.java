package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.traffic.Tally;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * What one side's group received. Both sides give their messages the same ids.
 *
 * @param stored the messages that the group had to receive
 * @param deliveries the messages that it received, with repeats
 */
public record Received(Collection<Long> stored, List<Long> deliveries) {

    public Tally tally() {
        return Tally.of(stored, deliveries);
    }

    /** Returns the number of distinct messages that only the other side received. */
    int countMissing(Received other) {
        return Tally.of(Set.copyOf(other.deliveries), deliveries).skipped();
    }
}
