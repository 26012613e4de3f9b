package io.tidemark.server.lag;

import static io.tidemark.server.lag.PositionStanding.UNKNOWN;

/** Adds up the lag of positions, some of which may be unknown. Not thread-safe. */
final class LagSum {
    private long lag;
    private long lagMillis;
    private boolean someLagUnknown;
    private boolean someAgeUnknown;

    /** Adds numbers that may be {@link PositionStanding#UNKNOWN}. */
    void add(long messages, long ageMillis) {
        lag = plus(lag, messages);
        lagMillis = Math.max(lagMillis, ageMillis);
        someLagUnknown |= messages == UNKNOWN;
        someAgeUnknown |= ageMillis == UNKNOWN;
    }

    /** Returns the sum of the known lags, or {@link PositionStanding#UNKNOWN} if it is 0 and some lag is unknown. */
    long lag() {
        return lag == 0 && someLagUnknown ? UNKNOWN : lag;
    }

    /** Returns the highest known age, or {@link PositionStanding#UNKNOWN} if it is 0 and some age is unknown. */
    long lagMillis() {
        return lagMillis == 0 && someAgeUnknown ? UNKNOWN : lagMillis;
    }

    /** Returns the sum of those numbers that are known, without overflow; {@link PositionStanding#UNKNOWN} if neither is. */
    static long plus(long a, long b) {
        return a == UNKNOWN || b == UNKNOWN ? Math.max(a, b) : a + Math.min(b, Long.MAX_VALUE - a);
    }
}
