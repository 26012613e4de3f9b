package io.tidemark.table;

import java.security.SecureRandom;

/**
 * Chooses hash slots for client-supplied keys. A random per-process secret prevents hash flooding: a client cannot
 * predict which keys share a slot. No stored or transmitted data depends on the secret.
 *
 * <p>Rows with the same {@link TableHash#rowHash} still collide. This risk is accepted: finding row names that collide
 * takes hours, and a client with permission to commit could do as much harm by filling the table.
 */
public final class SlotHash {

    private static final long SECRET = new SecureRandom().nextLong();

    private SlotHash() {}

    /**
     * Returns the first slot to probe in a table of {@code mask + 1} slots. The number of slots must be a power of two.
     */
    public static int slot(long key, int mask) {
        return (int) TableHash.mix(key ^ SECRET) & mask;
    }
}
