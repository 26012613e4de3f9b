package io.tidemark.server.request;

import io.tidemark.raft.FreeCapacity;
import io.tidemark.raft.OffsetStore;
import io.tidemark.table.BrokerRows;
import java.util.BitSet;

/**
 * The new positions of a broker's write that a limit does not allow.
 *
 * @param positions their numbers in the write's {@link BrokerRows}
 * @param reason the limit and the remedy
 */
public record Excess(BitSet positions, String reason) {

    /** Returns the new positions of {@code rows} that remain after the first ones have used up the free capacity. */
    public static Excess beyond(FreeCapacity free, BrokerRows rows, OffsetStore store) {
        if (rows.positions() <= free.positions()) {
            return new Excess(new BitSet(0), free.reason());
        }
        BitSet created = store.newPositions(rows);
        int first = created.nextSetBit(0);
        for (long admitted = 0; admitted < free.positions() && first >= 0; admitted++) {
            created.clear(first);
            first = created.nextSetBit(first);
        }
        return new Excess(created, free.reason());
    }

    public boolean isEmpty() {
        return positions.isEmpty();
    }
}
