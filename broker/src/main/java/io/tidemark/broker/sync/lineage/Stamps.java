package io.tidemark.broker.sync.lineage;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Names the last reset of each row of a table. Whatever moves an offset back or deletes it gives its row a new random
 * <i>stamp</i>. Two copies of a row with the same stamp therefore differ only by progress, however they came about. Rows share
 * {@link #BUCKETS} stamps, so that all fit in a {@link Lineage}. Immutable.
 */
public final class Stamps {
    static final int BUCKETS = 32;

    /** The stamp of rows whose resets nobody has recorded. It agrees with none. */
    public static final long UNKNOWN = 0;

    public static final Stamps NONE = new Stamps(bucket -> UNKNOWN);

    private final long[] byBucket = new long[BUCKETS];

    public Stamps(IntToLongFunction stampOfBucket) {
        Arrays.setAll(byBucket, stampOfBucket);
    }

    /** Returns a row's bucket. This is part of the stored format. */
    public static int bucket(String row) {
        return (row.hashCode() * 0x9e3779b9) >>> 27;
    }

    public static IntPredicate bucketsOf(Collection<String> rows) {
        BitSet buckets = new BitSet();
        rows.forEach(row -> buckets.set(bucket(row)));
        return buckets::get;
    }

    /** Makes a stamp of 64 random bits. It has 31 bits, which take six characters in a {@link Lineage}. */
    static long draw(long random) {
        return 1 + (random >>> 33);
    }

    public long of(int bucket) {
        return byBucket[bucket];
    }

    public boolean agree(Stamps other, int bucket) {
        return of(bucket) != UNKNOWN && of(bucket) == other.of(bucket);
    }

    /** Returns these stamps, with others in some buckets. */
    public Stamps with(IntPredicate buckets, IntToLongFunction others) {
        return new Stamps(bucket -> buckets.test(bucket) ? others.applyAsLong(bucket) : of(bucket));
    }

    /** Returns the stamps that hold for any mixture of two tables. */
    public Stamps sharedWith(Stamps other) {
        return new Stamps(bucket -> agree(other, bucket) ? of(bucket) : UNKNOWN);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Stamps && Arrays.equals(byBucket, ((Stamps) other).byBucket);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(byBucket);
    }
}
