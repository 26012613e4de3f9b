package io.tidemark.client;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. The delay doubles up to a limit, and each wait is randomly shortened by up to half,
 * so that clients that failed together do not retry together. Not thread-safe.
 */
final class Backoff {

    private static final Duration REQUEST_FIRST = Duration.ofMillis(5);
    private static final Duration REQUEST_MAX = Duration.ofMillis(500);

    private final long firstNanos;
    private final long maxNanos;
    private final RandomGenerator random;
    private long nextNanos;

    Backoff(Duration first, Duration max, RandomGenerator random) {
        firstNanos = first.toNanos();
        maxNanos = max.toNanos();
        nextNanos = firstNanos;
        this.random = random;
    }

    /** Creates the backoff for retrying a request after a transient rejection. */
    static Backoff ofRequest(RandomGenerator random) {
        return new Backoff(REQUEST_FIRST, REQUEST_MAX, random);
    }

    /** Returns the next delay: a random 50 to 100 % of the full delay. */
    long nextNanos() {
        long full = nextNanos;
        nextNanos = Math.min(maxNanos, 2 * full);
        return full / 2 + random.nextLong(full / 2 + 1);
    }

    /** Returns to the shortest delay after a success. */
    void reset() {
        nextNanos = firstNanos;
    }
}
