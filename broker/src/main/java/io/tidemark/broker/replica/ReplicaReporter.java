package io.tidemark.broker.replica;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.ReplicaReport;
import io.tidemark.broker.wire.ReplicaSink;
import io.tidemark.broker.wire.Retirements;
import io.tidemark.broker.wire.UncoveredKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends this replica's report every 3 s in every role, sooner when a replication connection changes, and a last one when
 * the broker stops. It has a thread and a connection of its own, so a slow queue report cannot make the replica look dead.
 */
public final class ReplicaReporter {
    static final long INTERVAL_MILLIS = 3_000;

    /** How often the replication connections and the consumers are checked. */
    private static final long POLL_MILLIS = 500;

    /** How long the last report may delay the end of the JVM. */
    private static final long GOODBYE_MILLIS = 1_000;

    private final Supplier<String> address;
    private final ReplicaReport.Identity identity;
    private final Supplier<Forecast> forecasts;
    private final UncoveredFinder coverage;
    private final Replication replication;
    private final KnownPeers peers;
    private final Neighbours neighbours;
    private final ReplicaSink sink;
    private final PluginLog logger;
    private final CountDownLatch finished = new CountDownLatch(1);

    // Accessed only by the thread tidemark-member.
    private long sequence;
    private long dueMillis = Long.MIN_VALUE;

    /** The forecast of the last report that a node accepted. */
    private @Nullable Forecast reported;

    /** The kinds of failure that have been logged since then. */
    private final Set<String> logged = new HashSet<>();

    /** Whether {@link #coverage} has failed since the last report. */
    private boolean hasCoverageFailed;

    private boolean hasLoggedCoverage;

    public ReplicaReporter(
            Supplier<String> address,
            ReplicaReport.Identity identity,
            Supplier<Forecast> forecasts,
            UncoveredFinder coverage,
            Replication replication,
            KnownPeers peers,
            Neighbours neighbours,
            ReplicaSink sink,
            PluginLog logger) {
        this.address = address;
        this.identity = identity;
        this.forecasts = forecasts;
        this.coverage = coverage;
        this.replication = replication;
        this.peers = peers;
        this.neighbours = neighbours;
        this.sink = sink;
        this.logger = logger;
    }

    /**
     * Starts the thread. It must never be interrupted, because that would close the broker's files that it reads.
     *
     * @param running whether the broker has locked its store and bound its ports. Until then, it may be a second process
     *     that is about to fail, and must not replace the reports of the first
     */
    public void start(BooleanSupplier running, BooleanSupplier stopped) {
        Thread thread = new Thread(() -> run(running, stopped), "tidemark-member");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((dead, cause) ->
                logger.error("tidemark-member died; the verdict is UNKNOWN until the broker restarts", cause));
        thread.start();
    }

    /** Waits briefly for the last report. Thread-safe. */
    public void awaitGoodbye() {
        try {
            if (!finished.await(GOODBYE_MILLIS, TimeUnit.MILLISECONDS)) {
                sink.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(BooleanSupplier running, BooleanSupplier stopped) {
        try {
            while (!stopped.getAsBoolean()) {
                if (running.getAsBoolean()) {
                    step(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            }
            sayGoodbye();
        } finally {
            sink.close();
            finished.countDown();
        }
    }

    /** Checks the connections, and sends a report if one is due. */
    void step(LongSupplier monotonicMillis) {
        long nowMillis = monotonicMillis.getAsLong();
        try {
            coverage.sample(nowMillis);
        } catch (RuntimeException | LinkageError e) {
            coverageFailed(e);
        }
        try {
            if (peers.update(replication.peers(), nowMillis) || nowMillis >= dueMillis) {
                dueMillis = nowMillis + INTERVAL_MILLIS;
                Forecast forecast = forecasts.get();
                Retirements retired = send(forecast, false, peers.list(monotonicMillis.getAsLong()));
                reported = forecast;
                logged.clear();
                neighbours.retire(retired.brokers);
                if (retired.membersMillis >= 0) {
                    peers.retire(monotonicMillis.getAsLong() - retired.membersMillis);
                }
            }
        } catch (IOException e) {
            logOnce(e);
        } catch (RuntimeException e) {
            if (logged.add("internal")) {
                logger.error("cannot build this replica's report, so the verdict is UNKNOWN; retrying", e);
            }
        }
    }

    private Retirements send(Forecast forecast, boolean stopping, List<ReplicaReport.Peer> known) throws IOException {
        return sink.reportMember(new ReplicaReport(
                address.get(),
                identity,
                ++sequence,
                stopping,
                forecast,
                replication.link(),
                known,
                stopping ? Collections.emptyList() : uncovered(forecast),
                stopping ? Collections.emptyMap() : neighbours.next(),
                coverage.settings()));
    }

    /** A failure must not cost the report, because exceptions have no influence on the verdict. */
    private List<UncoveredKind> uncovered(Forecast forecast) {
        List<UncoveredKind> found = new ArrayList<>();
        try {
            found.addAll(coverage.uncovered(forecast.role.endsWith("master")));
        } catch (RuntimeException | LinkageError e) {
            coverageFailed(e);
        }
        if (hasCoverageFailed) {
            found.add(Gap.UNCHECKED.found());
            hasCoverageFailed = false;
        }
        return found;
    }

    private void coverageFailed(Throwable cause) {
        hasCoverageFailed = true;
        if (!hasLoggedCoverage) {
            hasLoggedCoverage = true;
            logger.error("cannot find the exceptions to this replica's verdict; this is logged only once", cause);
        }
    }

    void sayGoodbye() {
        if (reported != null) {
            try {
                send(reported, true, Collections.emptyList());
            } catch (IOException e) {
                logOnce(e);
            }
        }
    }

    /** Warns only of what concerns this request alone. The replicator warns of an outage. */
    private void logOnce(IOException failure) {
        String kind = failure instanceof RejectedException ? ((RejectedException) failure).errorKind : "";
        if (logged.add(kind)) {
            String message = "'tidemark brokers check' gets no reports from this replica: " + failure.getMessage();
            if (kind.equals("NO_SPACE") || kind.equals("INVALID_FIELD")) {
                logger.warn(message);
            } else {
                logger.info(message);
            }
        }
    }
}
