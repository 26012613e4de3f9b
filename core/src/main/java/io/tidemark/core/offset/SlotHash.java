package io.tidemark.core.offset;

import java.security.SecureRandom;

/**
 * Chooses hash slots for client-supplied keys. A random per-process secret prevents hash flooding: a client cannot
 * predict which keys share a slot. No stored or transmitted data depends on the secret.
 *
 * <p>Rows with the same {@link TableHash#rowHash} still collide. Finding such names takes hours, and a client that may
 * commit them could just as well fill the table.
 */
public final class SlotHash {

    private static final long SECRET = new SecureRandom().nextLong();

    private SlotHash() {}

    /** Returns the first slot to probe in a table of {@code mask + 1} slots, a power of two. */
    public static int slot(long key, int mask) {
        return (int) TableHash.mix(key ^ SECRET) & mask;
    }
}
