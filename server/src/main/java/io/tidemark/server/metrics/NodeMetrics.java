package io.tidemark.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreObserver;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.http.HttpResource;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.remoting.RequestObserver;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.server.verdict.SkipReader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All metrics of a node, which Prometheus scrapes at {@code /metrics}; docs/reference/metrics.md has a line for each.
 * Thread-safe.
 *
 * <p>Two observers count events as they happen, a batch of requests at a time. Gauges are sampled once per scrape.
 */
public final class NodeMetrics implements AutoCloseable {

    /** Prometheus's text format. */
    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final SlowCommitLog slowCommits;
    private final StoreMeters storeMeters;
    private final RequestMeters requestMeters;

    /** Each registers gauges and returns their sampler. They wait for a scrape, to keep them out of the node's startup. */
    private final ArrayDeque<Supplier<Runnable>> unregistered = new ArrayDeque<>();

    /** Each takes a new sample for some gauges. */
    private final List<Runnable> samplers = new ArrayList<>();

    /** Has no name for the default broker until {@link #watchBrokers} is called. */
    private BrokerNames brokerNames = new BrokerNames("");

    /** Null until {@link #watchGroups} is called. */
    private @Nullable NodeLag lag;

    /** Created on the first scrape, because initializing JMX would slow the node's startup. */
    private @Nullable JvmMeters jvm;

    /**
     * Creates the metrics.
     *
     * @param slowCommit the latency from which a commit is logged as slow; zero disables that log
     */
    public NodeMetrics(Duration slowCommit) {
        this.slowCommits = new SlowCommitLog(slowCommit);
        this.storeMeters = new StoreMeters(registry, slowCommits);
        this.requestMeters = new RequestMeters(registry, slowCommits);
    }

    /**
     * Registers the gauges. Call once.
     *
     * @param store provides the status and statistics
     * @param ready supplies whether the node is ready
     * @param connections supplies the number of client connections
     */
    public synchronized void watch(NodeStore store, BooleanSupplier ready, IntSupplier connections) {
        unregistered.add(() -> new NodeGauges(registry, store, ready, connections)::refresh);
        unregistered.add(() -> new HistoryGauges(registry, () -> store.history().status())::refresh);
    }

    /** Registers the date of the certificates. Call once. */
    public void watchCertificates(LongSupplier endMillis) {
        Gauge.builder("tidemark.certificate.expiry.timestamp", () -> endMillis.getAsLong() / 1_000)
                .baseUnit("seconds")
                .description(
                        "The earliest expiry time among this node's TLS certificates, as a Unix time. The value is 0 if the node does not use TLS.")
                .register(registry);
    }

    /** Registers the gauges of the brokers that have a claim in the store. Call once. */
    public synchronized void watchBrokers(OffsetStore store, BrokerNames names) {
        brokerNames = names;
        unregistered.add(() -> new BrokerGauges(registry, store, names)::refresh);
    }

    /** Registers the meters of the brokers' verdicts and takeovers. Call once. */
    public synchronized void watchVerdicts(BrokerMembers members) {
        unregistered.add(() -> new VerdictMeters(registry, members)::refresh);
    }

    /** Registers the gauge of skipped messages. Call once. The reader is asked for at each read, because the history opens later. */
    public synchronized void watchSkips(Supplier<SkipReader> reader, BrokerMembers members, LongSupplier nowMillis) {
        unregistered.add(() -> new SkipMeters(registry, reader, members, nowMillis)::refresh);
    }

    /** Adds the lag and status of consumer groups. Call once. */
    public synchronized void watchGroups(NodeLag source) {
        lag = source;
    }

    /** Returns the observer for store events. */
    public StoreObserver store() {
        return storeMeters;
    }

    /** Returns the observer for client requests. */
    public RequestObserver requests() {
        return requestMeters;
    }

    /**
     * Returns the HTTP resources for metrics, by path.
     *
     * @param store provides the count of changed positions
     * @param access decides which clients receive the metrics of single groups
     */
    public Map<String, HttpResource> resources(OffsetStore store, AccessControl access) {
        return Map.of(
                "/metrics",
                (request, reply) -> reply.text(
                        200, CONTENT_TYPE, scrape() + groups(request.requester().mayListGroups(access))),
                "/api/v1/activity",
                new ActivityResource(store, storeMeters, requestMeters));
    }

    /** Logs slow commits since the last call. Call once per second, from a thread that may block on the log disk. */
    public void writeLog() {
        slowCommits.write();
    }

    /** @param named whether the reader may learn the groups' names */
    private synchronized String groups(boolean named) {
        return lag == null
                ? ""
                : GroupMetrics.text(named ? lag.latest() : lag.latest().withoutNames(), brokerNames);
    }

    /** Returns all metrics except those of groups, in Prometheus's text format. */
    synchronized String scrape() {
        if (jvm == null) {
            jvm = new JvmMeters(registry);
        }
        while (!unregistered.isEmpty()) {
            samplers.add(unregistered.element().get());
            unregistered.remove();
        }
        samplers.forEach(Runnable::run);
        return registry.scrape();
    }

    @Override
    public synchronized void close() {
        writeLog();
        if (jvm != null) {
            jvm.close();
        }
        registry.close();
    }
}
