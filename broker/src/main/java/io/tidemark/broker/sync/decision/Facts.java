package io.tidemark.broker.sync.decision;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The input of a {@link Decision}. Immutable. */
public final class Facts {
    public static final Facts NONE = new Facts(0, null);

    /** Pairs of facts that never hold together. */
    static final Fact[][] EXCLUDES = {
        {Fact.OTHER_LOG, Fact.SAME_LOG},
        {Fact.OTHER_LOG, Fact.UNCLAIMED},
        {Fact.OTHER_LOG, Fact.ACCEPTED},
        {Fact.OTHER_LOG, Fact.RELEASED},
        {Fact.OBSERVER, Fact.ACCEPTED}
    };
    /** Pairs of a fact and one without which it never holds. */
    static final Fact[][] IMPLIES = {
        {Fact.SAW_CHANGE, Fact.SAME_LOG},
        {Fact.SAW_RESET, Fact.SAW_CHANGE},
        {Fact.MISSING, Fact.HIGHER},
        {Fact.RELEASED, Fact.HIGHER},
        {Fact.ANCESTOR, Fact.USABLE},
        {Fact.BLANK, Fact.USABLE}
    };

    final int bits;

    /** The offset that the broker would take; null if it would delete the row. */
    public final @Nullable Long offset;

    Facts(int bits, @Nullable Long offset) {
        this.bits = bits;
        this.offset = offset;
    }

    /** Whether facts can hold together. The rules keep the promises only for those. */
    static boolean arePossible(int bits) {
        for (Fact[] pair : EXCLUDES) {
            if ((bits & pair[0].bit) != 0 && (bits & pair[1].bit) != 0) {
                return false;
            }
        }
        for (Fact[] pair : IMPLIES) {
            if ((bits & pair[0].bit) != 0 && (bits & pair[1].bit) == 0) {
                return false;
            }
        }
        return true;
    }

    public boolean has(Fact fact) {
        return (bits & fact.bit) != 0;
    }

    public Facts with(Fact fact, boolean holds) {
        return new Facts(holds ? bits | fact.bit : bits & ~fact.bit, offset);
    }

    /** Compares two offsets, of which a missing one is null. */
    public Facts withOffsets(@Nullable Long own, @Nullable Long stored) {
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
