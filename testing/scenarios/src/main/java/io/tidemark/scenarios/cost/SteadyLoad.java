package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One period of synchronous sends at a moderate rate.
 *
 * @param writtenBytesPerSecond the disk writes of each broker's process, the master's first
 */
record SteadyLoad(double messagesPerSecond, double p99Millis, List<Double> writtenBytesPerSecond) {

    static final int MESSAGES_PER_SECOND = 180;

    /** The consumer reads each body as a number. */
    private static final byte[] BODY = "0".repeat(1_024).getBytes(StandardCharsets.US_ASCII);

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1) / MESSAGES_PER_SECOND;

    /** Sends to the first of the brokers, from the calling thread. A slow send postpones the following ones. */
    static SteadyLoad measure(List<Broker> brokers, String topic, Duration period) throws IOException {
        List<Long> before = writtenBytes(brokers);
        long[] latencyNanos = new long[(int) (period.toNanos() / PAUSE_NANOS) + 1];
        int sent = 0;
        long start = System.nanoTime();
        for (long due = start; due - start < period.toNanos(); sent++) {
            long sending = System.nanoTime();
            brokers.get(0).admin().send(topic, sent % Traffic.QUEUES, Map.of(), BODY);
            long acknowledged = System.nanoTime();
            latencyNanos[sent] = acknowledged - sending;
            due = Math.max(due + PAUSE_NANOS, acknowledged);
            LockSupport.parkNanos(due - acknowledged);
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        List<Long> after = writtenBytes(brokers);
        List<Double> written = new ArrayList<>();
        for (int i = 0; i < brokers.size(); i++) {
            written.add((after.get(i) - before.get(i)) / seconds);
        }
        Arrays.sort(latencyNanos, 0, sent);
        return new SteadyLoad(sent / seconds, latencyNanos[sent * 99 / 100] / 1e6, written);
    }

    private static List<Long> writtenBytes(List<Broker> brokers) throws IOException {
        List<Long> bytes = new ArrayList<>();
        for (Broker broker : brokers) {
            bytes.add(DiskWrites.ofProcess(broker.process().process().pid()));
        }
        return bytes;
    }
}
