package io.tidemark.failover.run;

import java.util.stream.DoubleStream;

/** Quantiles by the nearest rank: each is a value that was seen. */
final class Quantile {

    private Quantile() {}

    /** The value that this share of them, from 0 to 1, does not exceed; 0 when there are none. */
    static double of(DoubleStream values, double share) {
        double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[Math.max(0, (int) Math.ceil(share * sorted.length) - 1)];
    }
}
