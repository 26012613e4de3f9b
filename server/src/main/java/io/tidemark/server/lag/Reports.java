package io.tidemark.server.lag;

import io.tidemark.table.Claim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The latest report of each broker that has a claim, within a limit on their total heap usage. An expired report stays
 * for its last known statuses, unless a fresh one needs its memory. Thread-safe.
 */
final class Reports {
    /** After a broker's restart, consumers take up to 30 s to reconnect, and count as running 20 s later. */
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final long heapBytesMax;

    // All by the broker's name in the table.
    private final Map<String, Report> latest = new HashMap<>();
    private final Map<String, Restart> restarts = new HashMap<>();

    /** Since when a broker has had a claim but no entry in {@link #latest}. */
    private final Map<String, Long> missingSinceNanos = new HashMap<>();

    /** Invariant: the sum over {@link #latest} and {@link #restarts}. */
    private long heapBytes;

    /** The last report before an interruption, and when the reports resumed. */
    private record Restart(Report before, long nanos) {}

    Reports(long heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
    }

    /** Keeps a report unless the broker has a newer one. Returns false if the report does not fit. */
    synchronized boolean add(String broker, Report report) {
        long nowNanos = report.receivedNanos();
        Report previous = latest.get(broker);
        // An expired report does not count, because tokens go back when a cluster is restored from a backup.
        if (previous != null && previous.isFresh(nowNanos) && !report.isNewerThan(previous)) {
            return true;
        }
        long growth = report.heapBytes() - (previous == null ? 0 : previous.heapBytes());
        if (heapBytes + growth > heapBytesMax) {
            restarts.clear();
            latest.entrySet()
                    .removeIf(other ->
                            !other.getKey().equals(broker) && !other.getValue().isFresh(nowNanos));
            recount();
            if (heapBytes + growth > heapBytesMax) {
                return false;
            }
        }
        latest.put(broker, report);
        missingSinceNanos.remove(broker);
        heapBytes += growth;
        if (previous != null && (previous.token() != report.token() || !previous.isFresh(nowNanos))) {
            restarted(broker, previous, nowNanos);
        }
        return true;
    }

    /** A broker that restarts again and again never measures for long enough, so the first report stays. */
    private void restarted(String broker, Report previous, long nowNanos) {
        Restart earlier = restarts.get(broker);
        if (earlier != null && previous.receivedNanos() - earlier.nanos() < RESTART_NANOS) {
            restarts.put(broker, new Restart(earlier.before(), nowNanos));
        } else if (heapBytes + previous.heapBytes() <= heapBytesMax) {
            restarts.put(broker, new Restart(previous, nowNanos));
            recount();
        }
    }

    /** Releases the memory of forgotten brokers, and of restarts that are over. */
    synchronized void expire(List<Claim> claims, long nowNanos) {
        Set<String> claimed = claims.stream().map(Claim::broker).collect(Collectors.toSet());
        // A report can arrive before this node has applied its claim.
        latest.entrySet()
                .removeIf(entry ->
                        !claimed.contains(entry.getKey()) && !entry.getValue().isFresh(nowNanos));
        missingSinceNanos.keySet().retainAll(claimed);
        restarts.entrySet().removeIf(entry -> !isRestarting(entry.getKey(), entry.getValue()));
        recount();
    }

    private boolean isRestarting(String broker, Restart restart) {
        Report report = latest.get(broker);
        return report != null && report.receivedNanos() - restart.nanos() < RESTART_NANOS;
    }

    private void recount() {
        heapBytes = latest.values().stream().mapToLong(Report::heapBytes).sum()
                + restarts.values().stream()
                        .mapToLong(restart -> restart.before().heapBytes())
                        .sum();
    }

    /** Returns what is known about the brokers that have these claims, by broker. */
    synchronized Map<String, BrokerReport> current(List<Claim> claims, long nowNanos) {
        Map<String, BrokerReport> current = new HashMap<>();
        claims.forEach(claim -> current.put(claim.broker(), of(claim, nowNanos)));
        return current;
    }

    private BrokerReport of(Claim claim, long nowNanos) {
        Report report = latest.get(claim.broker());
        String observer = claim.observing() ? claim.claimant().owner() : null;
        if (report == null) {
            long sinceNanos = missingSinceNanos.computeIfAbsent(claim.broker(), broker -> nowNanos);
            return new BrokerReport(
                    null, null, Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos)), observer);
        }
        Restart restart = restarts.get(claim.broker());
        return new BrokerReport(
                report,
                restart != null && isRestarting(claim.broker(), restart) ? restart.before() : null,
                report.token() == claim.token() && report.isFresh(nowNanos)
                        ? PositionStanding.UNKNOWN
                        : report.ageMillis(nowNanos),
                observer);
    }
}
