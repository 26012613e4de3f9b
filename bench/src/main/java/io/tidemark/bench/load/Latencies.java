package io.tidemark.bench.load;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Records response times in microseconds, and errors. Thread-safe; recording never waits for a reader. */
final class Latencies {

    private static final long MICROS_MAX = 600_000_000;
    private static final int DIGITS = 3;
    private static final long NANOS_OF_MICRO = 1000;

    private final Map<RequestKind, Recorder> recorders = new EnumMap<>(RequestKind.class);
    private final Map<Integer, LongAdder> errors = new ConcurrentHashMap<>();

    Latencies() {
        for (RequestKind kind : RequestKind.values()) {
            recorders.put(kind, new Recorder(MICROS_MAX, DIGITS));
        }
    }

    /** An empty histogram of this precision. */
    static Histogram histogram() {
        return new Histogram(MICROS_MAX, DIGITS);
    }

    /** Records a successful response. */
    void completed(RequestKind kind, long nanos) {
        recorderOf(kind).recordValue(Math.min(MICROS_MAX, Math.max(0, nanos / NANOS_OF_MICRO)));
    }

    /** Records an error response. */
    void failed(int code) {
        errors.computeIfAbsent(code, unused -> new LongAdder()).increment();
    }

    /** Returns the latencies of one kind since the previous call. */
    Histogram take(RequestKind kind) {
        return recorderOf(kind).getIntervalHistogram();
    }

    /** Returns the number of error responses with each code. */
    SortedMap<Integer, Long> errors() {
        SortedMap<Integer, Long> sums = new TreeMap<>();
        errors.forEach((code, count) -> sums.put(code, count.sum()));
        return Collections.unmodifiableSortedMap(sums);
    }

    private Recorder recorderOf(RequestKind kind) {
        Recorder recorder = recorders.get(kind);
        if (recorder == null) {
            throw new IllegalStateException("no recorder of " + kind);
        }
        return recorder;
    }
}
