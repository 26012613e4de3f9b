package io.tidemark.server.metrics;

import io.micrometer.core.instrument.Timer;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.http.HttpReply;
import io.tidemark.server.http.HttpRequest;
import io.tidemark.server.http.HttpResource;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code /api/v1/activity}: counters since the process started, for drawing charts without Prometheus. A client derives
 * rates and percentiles from two samples.
 */
final class ActivityResource implements HttpResource {

    private final OffsetStore store;
    private final StoreMeters meters;
    private final RequestMeters requests;

    ActivityResource(OffsetStore store, StoreMeters meters, RequestMeters requests) {
        this.store = store;
        this.meters = meters;
        this.requests = requests;
    }

    /**
     * @param timeMillis the time of the sample, in epoch milliseconds
     * @param node the responding node. Only samples of the same node can be compared
     */
    private record Activity(
            long timeMillis,
            long changedPositions,
            long commits,
            long reads,
            long requests,
            long errors,
            Histogram commitSeconds,
            String node) {}

    private record Histogram(long count, List<Bucket> buckets) {}

    /** @param le the bucket's inclusive upper bound, in seconds */
    private record Bucket(double le, long count) {}

    @Override
    public void get(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown();
        reply.json(
                200,
                new Activity(
                        System.currentTimeMillis(),
                        store.figures().changedPositions(),
                        meters.commits(),
                        meters.reads(),
                        requests.completed(),
                        requests.errors(),
                        histogram(meters.commitTimes()),
                        store.status().nodeId()));
    }

    private static Histogram histogram(Timer timer) {
        return new Histogram(
                timer.count(),
                Stream.of(timer.takeSnapshot().histogramCounts())
                        .map(bucket -> new Bucket(bucket.bucket(TimeUnit.SECONDS), (long) bucket.count()))
                        .toList());
    }
}
