package io.tidemark.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.RequestObserver;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts responses to clients. Called on event loops, once per group of responses that are flushed together. */
final class RequestMeters implements RequestObserver {

    private final SlowCommitLog slowCommits;
    private final Counter requests;
    private final Timer responses;
    private final AtomicLong backupSeconds = new AtomicLong();
    private final Map<ErrorKind, Counter> errors = new EnumMap<>(ErrorKind.class);
    private final Map<ClientLimit, Counter> rejections = new EnumMap<>(ClientLimit.class);

    RequestMeters(MeterRegistry registry, SlowCommitLog slowCommits) {
        this.slowCommits = slowCommits;
        this.requests = Counter.builder("tidemark.requests")
                .description("Completed client requests of all types")
                .register(registry);
        this.responses = LatencyTimers.commitStage("answer", registry);
        Gauge.builder("tidemark.backup.timestamp", backupSeconds::get)
                .baseUnit("seconds")
                .description("When this process last supplied a scheduled backup that was verified, or 0")
                .register(registry);
        for (ErrorKind kind : ErrorKind.values()) {
            errors.put(
                    kind,
                    Counter.builder("tidemark.errors")
                            .description("Client requests that were rejected or failed, by reason")
                            .tag("reason", kind.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        for (ClientLimit limit : ClientLimit.values()) {
            rejections.put(limit, counter(limit, registry));
        }
    }

    private static Counter counter(ClientLimit limit, MeterRegistry registry) {
        return Counter.builder("tidemark.limit.refusals")
                .description("Connections and commits rejected by a client limit, by the limit's setting")
                .tag("limit", limit.setting())
                .register(registry);
    }

    long completed() {
        return (long) requests.count();
    }

    long errors() {
        return (long) errors.values().stream().mapToDouble(Counter::count).sum();
    }

    @Override
    public void completed(int count, long nanos) {
        requests.increment(count);
        responses.record(nanos, TimeUnit.NANOSECONDS);
        slowCommits.completed(nanos);
    }

    @Override
    public void failed(ErrorKind kind) {
        Objects.requireNonNull(errors.get(kind), kind.name()).increment();
    }

    @Override
    public void limited(ClientLimit limit) {
        Objects.requireNonNull(rejections.get(limit), limit.name()).increment();
    }

    @Override
    public void backedUp() {
        backupSeconds.set(Instant.now().getEpochSecond());
    }
}
