package io.tidemark.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.ToDoubleFunction;

/** Gauges of the node's current state. All gauges in one scrape come from the same sample. */
final class NodeGauges {

    private static final String BYTES = "bytes";
    private static final String SECONDS = "seconds";

    private final MeterRegistry registry;
    private final OffsetStore store;
    private final BooleanSupplier ready;
    private final IntSupplier connections;
    private final MultiGauge lags;

    private volatile Moment now;

    private record Moment(StoreStatus status, StoreFigures figures, boolean ready, int connections) {

        /** Returns a disk's free space, or NaN before the store is open. */
        double free(ToDoubleFunction<StoreFigures> bytes) {
            return figures.equals(StoreFigures.NONE) ? Double.NaN : bytes.applyAsDouble(figures);
        }

        boolean leads() {
            return status.role() == StoreStatus.Role.LEADER;
        }
    }

    NodeGauges(MeterRegistry registry, OffsetStore store, BooleanSupplier ready, IntSupplier connections) {
        this.registry = registry;
        this.store = store;
        this.ready = ready;
        this.connections = connections;
        this.now = sample();
        this.lags = MultiGauge.builder("tidemark.follower.lag")
                .description("Log entries by which a member's applied index trails the leader's; leader only")
                .baseUnit("entries")
                .register(registry);
        Gauge.builder("tidemark.build.info", () -> 1)
                .description("Always 1; the label has the version that the node runs")
                .tag("version", BuildVersion.CURRENT)
                .register(registry);
        cluster();
        queues();
        storage();
    }

    private Moment sample() {
        return new Moment(store.status(), store.figures(), ready.getAsBoolean(), connections.getAsInt());
    }

    /** Takes a new sample. */
    void refresh() {
        Moment moment = sample();
        now = moment;
        List<StoreFigures.Peer> followers = moment.leads() ? moment.figures().others() : List.of();
        lags.register(
                followers.stream()
                        .map(follower -> MultiGauge.Row.of(
                                Tags.of("follower", follower.nodeId()), Math.max(0, follower.behind())))
                        .toList(),
                true);
    }

    private void cluster() {
        gauge("ready", "1 if the node completed a linearizable read in the last 3 s", moment -> moment.ready() ? 1 : 0);
        gauge("leader", "1 if the node is the leader", moment -> moment.leads() ? 1 : 0);
        gauge(
                "term",
                "Raft term of the last leader known to this node",
                moment -> moment.status().term());
        gauge(
                "format.level",
                "Format level of the cluster at this node's applied index",
                moment -> moment.status().table().formatLevel());
        gauge(
                "troubles",
                "Number of active warnings on this node; 'tidemark cluster status' lists them",
                moment -> moment.status().troubles().size());
        gauge(
                "stalled.followers",
                "Members that are behind and make no progress; 0 unless the node is the leader",
                moment -> moment.figures().stalledFollowers());
        gauge(
                "applied.index",
                "Index of the last applied log entry",
                moment -> moment.figures().appliedIndex());
        gauge(
                "positions",
                "Positions in the table",
                moment -> moment.status().table().positions());
        gauge(
                "table.filled",
                "ratio",
                "Table usage relative to positionsMax or its heap limit; at 1, commits cannot create positions",
                moment -> moment.figures().tableFilled());
        gauge(
                "table.hash",
                "Low 32 bits of the table hash; equal on all nodes that have applied the same entries",
                moment -> moment.status().table().hash() & 0xffff_ffffL);
        gauge("connections", "Open client connections", Moment::connections);
        counter(
                "changed.positions",
                "Positions set or removed by applied log entries, for the clients of all nodes",
                moment -> moment.figures().changedPositions());
    }

    private void queues() {
        gauge(
                "write.delay",
                SECONDS,
                "Time since the oldest write in flight reached this node",
                moment -> store.writeDelay().toNanos() / 1e9);
        gauge(
                "write.pause",
                SECONDS,
                "Pause that this node asks brokers to make between their writes",
                moment -> store.brokerPause().toNanos() / 1e9);
        gauge(
                "queued.positions",
                "Positions in commits waiting to be proposed",
                moment -> moment.figures().queuedPositions());
        gauge(
                "queued",
                BYTES,
                "Size of the commits waiting to be proposed",
                moment -> moment.figures().queuedBytes());
        gauge(
                "queued.read.positions",
                "Positions requested by waiting reads",
                moment -> moment.figures().queuedReadPositions());
        gauge(
                "entries.under.way",
                "Batches in flight: proposed and not yet completed",
                moment -> moment.figures().entriesInFlight());
    }

    private void storage() {
        gauge(
                "log.size",
                BYTES,
                "Size of the Raft log on disk",
                moment -> moment.figures().logBytes());
        gauge(
                "log.disk.free",
                BYTES,
                "Free space on the Raft log's disk",
                moment -> moment.free(StoreFigures::logDiskFreeBytes));
        snapshot("index", "", "Index of the last log entry in the latest snapshot", StoreFigures.Snapshots::index);
        snapshot("size", BYTES, "Size of the latest snapshot", StoreFigures.Snapshots::bytes);
        snapshot("duration", SECONDS, "Duration of the last snapshot", snapshots -> seconds(snapshots.took()));
        snapshot(
                "age",
                SECONDS,
                "Time since a snapshot last covered all applied entries",
                snapshots -> seconds(snapshots.age()));
        gauge(
                "snapshot.disk.free",
                BYTES,
                "Free space on the snapshot disk",
                moment -> moment.free(figures -> figures.snapshots().diskFreeBytes()));
        counter(
                "snapshot.failures",
                "Failed snapshot attempts, including those that lacked disk space",
                moment -> moment.figures().snapshots().failures());
    }

    private void snapshot(
            String name, String unit, String description, ToDoubleFunction<StoreFigures.Snapshots> value) {
        gauge(
                "snapshot." + name,
                unit,
                description,
                moment -> value.applyAsDouble(moment.figures().snapshots()));
    }

    private void counter(String name, String description, ToDoubleFunction<Moment> value) {
        FunctionCounter.builder("tidemark." + name, this, gauges -> value.applyAsDouble(gauges.now))
                .description(description)
                .register(registry);
    }

    private void gauge(String name, String description, ToDoubleFunction<Moment> value) {
        gauge(name, "", description, value);
    }

    private void gauge(String name, String unit, String description, ToDoubleFunction<Moment> value) {
        Gauge.builder("tidemark." + name, this, gauges -> value.applyAsDouble(gauges.now))
                .description(description)
                .baseUnit(unit.isEmpty() ? null : unit)
                .strongReference(true)
                .register(registry);
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
