package io.tidemark.scenarios.chaos;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares a consumer's deliveries with its commits. It goes by message id, because a log that loses its tail reuses
 * offsets. Owned by one thread.
 */
final class Ledger {

    /**
     * The deliveries of a period.
     *
     * @param repeated deliveries after a message's first
     * @param excess the repeats of protected messages
     * @param skipped messages that the group has passed without receiving them
     */
    record Counts(int delivered, int repeated, int excess, int skipped) {}

    private final Set<Long> received = new HashSet<>();
    private final Set<Long> passed = new HashSet<>();
    private final Set<Long> protectedIds = new HashSet<>();
    private int journalEntriesRead;
    private int delivered;
    private int repeated;
    private int excess;
    private int skipped;

    /** Reads the entries that the journal has gained since the last call. */
    void read(List<Long> journal) {
        for (long id : journal.subList(journalEntriesRead, journal.size())) {
            delivered++;
            if (!received.add(id)) {
                repeated++;
                excess += protectedIds.contains(id) ? 1 : 0;
            }
        }
        journalEntriesRead = journal.size();
    }

    /** Records messages below the group's offsets. The journal must have been read after those offsets. */
    void pass(Collection<Long> ids) {
        for (long id : ids) {
            if (passed.add(id) && !received.contains(id)) {
                skipped++;
            }
        }
    }

    /** Records that no fault may repeat these messages from now on. */
    void protect(Collection<Long> ids) {
        protectedIds.addAll(ids);
    }

    /** Returns the counts since the last call. */
    Counts takeCounts() {
        Counts counts = new Counts(delivered, repeated, excess, skipped);
        delivered = 0;
        repeated = 0;
        excess = 0;
        skipped = 0;
        return counts;
    }
}
