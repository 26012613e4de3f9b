package io.tidemark.broker.sync.decision;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The input of a {@link Decision}. Immutable. */
public final class Facts {
    static final Facts NONE = new Facts(0, null);

    final int bits;

    /** The offset that the broker would take; null if it would delete the row. */
    public final @Nullable Long offset;

    Facts(int bits, @Nullable Long offset) {
        this.bits = bits;
        this.offset = offset;
    }

    public boolean has(Fact fact) {
        return (bits & fact.bit) != 0;
    }

    public Facts with(Fact fact, boolean holds) {
        return new Facts(holds ? bits | fact.bit : bits & ~fact.bit, offset);
    }

    /** Compares two offsets, of which a missing one is null. */
    Facts withOffsets(@Nullable Long own, @Nullable Long stored) {
        return new Facts(bits, stored)
                .with(Fact.EQUAL, Objects.equals(own, stored))
                .with(Fact.MISSING, own == null)
                .with(Fact.HIGHER, stored != null && (own == null || own < stored));
    }

    /** Limits the offset to what the broker's log proves, which is null if it proves none. */
    public Facts provenTo(@Nullable Long proven) {
        return new Facts(bits, proven).with(Fact.UNPROVEN, proven == null);
    }
}
