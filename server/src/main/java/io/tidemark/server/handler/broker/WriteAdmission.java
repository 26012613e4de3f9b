package io.tidemark.server.handler.broker;

import io.tidemark.table.Claim;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Enforces the brokers' pause while writes wait for long, by postponing a routine write that comes too early. That keeps the queue short
 * for claims and synchronous commits. Every broker is admitted once per pause, so none starves. Thread-safe.
 */
final class WriteAdmission {

    private static final Duration DELAY_MAX = Duration.ofMillis(500);

    /** The longest pause that the plug-in makes when asked. A longer one is always enforced. */
    private static final long VOLUNTARY_MILLIS_MAX = 1_000;

    private final LongSupplier nanoTime;

    /** When each broker's last routine write was admitted. */
    private final Map<String, Long> admittedNanos = new HashMap<>();

    WriteAdmission(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns for how many milliseconds a broker's write is postponed, given the store's delay and pause; 0 to admit it. */
    synchronized long postponeMillis(String broker, Duration delay, long pauseMillis) {
        long now = nanoTime.getAsLong();
        Long last = admittedNanos.get(broker);
        if (last != null && (delay.compareTo(DELAY_MAX) > 0 || pauseMillis > VOLUNTARY_MILLIS_MAX)) {
            long leftMillis = pauseMillis - TimeUnit.NANOSECONDS.toMillis(now - last);
            // A write that is nearly due is not worth a second request.
            if (leftMillis > pauseMillis / 4) {
                return leftMillis;
            }
        }
        if (admittedNanos.size() > Claim.COUNT_MAX) {
            admittedNanos.clear(); // the names have not been checked against the claims
        }
        admittedNanos.put(broker, now);
        return 0;
    }
}
