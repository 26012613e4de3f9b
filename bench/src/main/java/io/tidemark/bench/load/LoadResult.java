package io.tidemark.bench.load;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.client.ServerAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The result of a load, as stored in its JSON file.
 *
 * @param tls whether the connections used TLS
 * @param begun date and time, UTC
 * @param seconds the measured time
 * @param operations the operations that completed in that time, by kind
 * @param errors the number of error responses with each code, including the warm-up
 */
record LoadResult(
        LoadPlan plan,
        List<String> servers,
        boolean tls,
        String begun,
        double seconds,
        SortedMap<String, Operations> operations,
        SortedMap<Integer, Long> errors) {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private static final double MICROS_OF_MILLI = 1e3;

    /**
     * Operations of one kind.
     *
     * @param count the number that completed in the measured time
     * @param latency from when a request was due to its response, including the requests still in flight at the end; in a
     *     closed loop a request is due when it is sent
     * @param corrected the same with HdrHistogram's correction for coordinated omission: if a response took longer than the
     *     median, the requests that would have been sent meanwhile count too. In an open loop it equals {@code latency}
     */
    record Operations(long count, double perSecond, Percentiles latency, Percentiles corrected) {}

    /** Latencies in milliseconds. */
    record Percentiles(double p50, double p90, double p99, double p999, double max, double mean) {

        static Percentiles of(Histogram histogram) {
            return new Percentiles(
                    millis(histogram, 50),
                    millis(histogram, 90),
                    millis(histogram, 99),
                    millis(histogram, 99.9),
                    millis(histogram, 100),
                    histogram.getMean() / MICROS_OF_MILLI);
        }

        private static double millis(Histogram histogram, double percentile) {
            return histogram.getValueAtPercentile(percentile) / MICROS_OF_MILLI;
        }
    }

    static LoadResult of(
            LoadPlan plan,
            List<ServerAddress> servers,
            boolean tls,
            String begun,
            double seconds,
            Map<RequestKind, Long> counts,
            Map<RequestKind, Histogram> totals,
            SortedMap<Integer, Long> errors) {
        SortedMap<String, Operations> operations = new TreeMap<>();
        totals.forEach((kind, histogram) -> {
            if (histogram.getTotalCount() > 0) {
                operations.put(kind.wireName(), operations(plan, counts.getOrDefault(kind, 0L), histogram, seconds));
            }
        });
        return new LoadResult(
                plan, servers.stream().map(ServerAddress::toString).toList(), tls, begun, seconds, operations, errors);
    }

    private static Operations operations(LoadPlan plan, long count, Histogram histogram, double seconds) {
        Percentiles measured = Percentiles.of(histogram);
        Percentiles corrected = plan.rate() > 0
                ? measured
                : Percentiles.of(
                        histogram.copyCorrectedForCoordinatedOmission(Math.max(1, histogram.getValueAtPercentile(50))));
        return new Operations(count, count / seconds, measured, corrected);
    }

    /** Returns whether there were responses, and none was an error. */
    boolean isGood() {
        return errors.isEmpty() && operations.values().stream().anyMatch(some -> some.count() > 0);
    }

    void write(Path file) throws IOException {
        JSON.writeValue(file.toFile(), this);
    }

    /** Returns the result as lines of text. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        operations.forEach((kind, some) -> lines.add(String.format(
                Locale.ROOT,
                "%-6s %,d in %.0f s, %,.0f/s%s  p50 %.2f  p90 %.2f  p99 %.2f  p99.9 %.2f  max %.2f ms"
                        + "  (corrected: p99 %.2f  p99.9 %.2f)",
                kind,
                some.count(),
                seconds,
                some.perSecond(),
                kind.equals(RequestKind.BATCH.wireName())
                        ? String.format(Locale.ROOT, " (%,.0f positions/s)", some.perSecond() * plan.batchPositions())
                        : "",
                some.latency().p50(),
                some.latency().p90(),
                some.latency().p99(),
                some.latency().p999(),
                some.latency().max(),
                some.corrected().p99(),
                some.corrected().p999())));
        errors.forEach((code, count) -> lines.add("errors with code %d: %,d".formatted(code, count)));
        return lines;
    }
}
