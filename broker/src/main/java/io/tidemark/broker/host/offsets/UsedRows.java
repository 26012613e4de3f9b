package io.tidemark.broker.host.offsets;

import io.tidemark.broker.sync.port.BrokerOffsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The rows that RocketMQ has recently looked up. It changes a row just after a lookup, so all others are idle. Thread-safe. */
final class UsedRows {
    private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(16);

    /** A full scan also finds the change of a thread that has stalled after its lookup. */
    private static final long FULL_SCAN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Long> usedNanos = new ConcurrentHashMap<>();
    private final AtomicLong insertions = new AtomicLong();
    private final LongSupplier nanoClock;

    UsedRows(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    void lookedUp(String row) {
        long now = nanoClock.getAsLong();
        Long last = usedNanos.get(row);
        if (last == null || now - last > MEMORY_NANOS / 8) {
            usedNanos.put(row, now);
        }
    }

    /** Reports that rows may have been added or replaced. */
    void inserted() {
        insertions.incrementAndGet();
    }

    /** @param rows supplies the table's size, which shows the removals that RocketMQ makes through iterators */
    BrokerOffsets.Changes follow(IntSupplier rows) {
        return new BrokerOffsets.Changes() {
            private long takenNanos = nanoClock.getAsLong();
            private long fullScanNanos = takenNanos;
            private long seenInsertions = insertions.get();
            private int seenRows = rows.getAsInt();

            @Override
            public @Nullable Set<String> take() {
                long now = nanoClock.getAsLong();
                // In Java 8, removeIf can remove an entry that has just been renewed.
                usedNanos.forEach((row, nanos) -> {
                    if (now - nanos > MEMORY_NANOS) {
                        usedNanos.remove(row, nanos);
                    }
                });
                boolean isRecent = now - takenNanos < MEMORY_NANOS / 2 && now - fullScanNanos < FULL_SCAN_NANOS;
                takenNanos = now;
                if (isRecent && seenRows == rows.getAsInt() && seenInsertions == insertions.get()) {
                    return usedNanos.keySet();
                }
                fullScanNanos = now;
                seenInsertions = insertions.get();
                seenRows = rows.getAsInt();
                return null;
            }
        };
    }
}
