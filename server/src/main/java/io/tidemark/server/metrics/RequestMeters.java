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
                .description("Client requests handled, of any kind.")
                .register(registry);
        this.responses = LatencyTimers.commitStage("answer", registry);
        Gauge.builder("tidemark.backup.timestamp", backupSeconds::get)
                .baseUnit("seconds")
                .description(
                        "When `tidemark backup --keep` last took a backup from this node and verified it, as a Unix time. The value is 0 if there has "
                                + "been no such backup since the node started.")
                .register(registry);
        for (ErrorKind kind : ErrorKind.values()) {
            errors.put(
                    kind,
                    Counter.builder("tidemark.errors")
                            .description(
                                    "Requests that were rejected or failed. The label `reason` is the error's name in lower case.")
                            .tag("reason", kind.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        for (ClientLimit limit : ClientLimit.values()) {
            rejections.put(limit, counter(limit, registry));
        }
    }

    private static Counter counter(ClientLimit limit, MeterRegistry registry) {
        return Counter.builder("tidemark.limit.refusals")
                .description(
                        "Connections and commits that the node rejected because a client had reached a limit. The label `limit` names the setting that"
                                + " was exceeded. For an account's limit on positions, the label is the fixed text `ACCOUNT.positionsMax`, whichever account "
                                + "reached its limit. Rejected commits also count in `tidemark_errors_total`.")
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
