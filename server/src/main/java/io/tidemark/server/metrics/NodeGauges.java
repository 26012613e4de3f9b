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
                .description("Always 1. The label `version` is the version that the node runs.")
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
        gauge(
                "ready",
                "1 if the node is ready, which means that it has completed a linearizable read in the last 3 s. Otherwise 0.",
                moment -> moment.ready() ? 1 : 0);
        gauge(
                "leader",
                "1 on the leader, and 0 on the other nodes. The sum over all nodes is 1, or 0 while the nodes elect a new leader.",
                moment -> moment.leads() ? 1 : 0);
        gauge(
                "term",
                "The term of the latest leader that this node has known. The term is a number that rises when the nodes elect a new leader.",
                moment -> moment.status().term());
        gauge(
                "format.level",
                "The cluster's format level, which is the version of its stored data.",
                moment -> moment.status().table().formatLevel());
        gauge(
                "troubles",
                "Number of this node's active warnings. `tidemark cluster status` lists the warnings.",
                moment -> moment.status().troubles().size());
        gauge(
                "stalled.followers",
                "Number of nodes that are behind the leader and have copied no further writes for over 30 s. Only the leader counts such "
                        + "nodes, so the gauge is always 0 on a follower.",
                moment -> moment.figures().stalledFollowers());
        gauge(
                "applied.index",
                "The sequence number of the last entry of the Raft log that this node has applied to its table.",
                moment -> moment.figures().appliedIndex());
        gauge(
                "positions",
                "Number of positions in the table. The setting `positionsMax` limits that number.",
                moment -> moment.status().table().positions());
        gauge(
                "table.filled",
                "ratio",
                "How full the table is, from 0 to 1. The table has two limits: `positionsMax`, and a share of the Java heap. If the table is "
                        + "at 40 % of `positionsMax` and 70 % of its heap share, the gauge is 0.7. At 1, commits cannot create positions. With "
                        + "`positionsReserved`, commits can be rejected below 1.",
                moment -> moment.figures().tableFilled());
        gauge(
                "table.hash",
                "The lower 32 bits of the table's checksum. Two nodes with the same `tidemark_applied_index` must show the same checksum.",
                moment -> moment.status().table().hash() & 0xffff_ffffL);
        gauge("connections", "Open client connections.", Moment::connections);
        counter(
                "changed.positions",
                "Number of times that a position was written or deleted. A write counts even if it leaves the offset unchanged. Every node "
                        + "counts the writes of the whole cluster, so read this counter from one node, and do not add up the nodes.",
                moment -> moment.figures().changedPositions());
    }

    private void queues() {
        gauge(
                "write.delay",
                SECONDS,
                "How long ago the oldest unfinished write reached this node. A value that stays above 0.15 means that the cluster is "
                        + "overloaded.",
                moment -> store.writeDelay().toNanos() / 1e9);
        gauge(
                "write.pause",
                SECONDS,
                "How long a broker should pause between its writes, so as not to overload this node. The pause grows with the number of "
                        + "brokers, and grows further while the cluster is overloaded. The node asks brokers to pause only while the gauge is above "
                        + "0.025.",
                moment -> store.brokerPause().toNanos() / 1e9);
        gauge(
                "queued.positions",
                "Number of positions in the commits that wait to be proposed. A write from a broker's plug-in counts as one position, however "
                        + "many offsets it contains. When the gauge reaches `queuedCommitsMax`, the node rejects further commits with the error `BUSY`.",
                moment -> moment.figures().queuedPositions());
        gauge(
                "queued",
                BYTES,
                "Total size of the commits that wait to be proposed. When the gauge reaches `queuedBytesMax`, the node rejects further commits"
                        + " with the error `BUSY`.",
                moment -> moment.figures().queuedBytes());
        gauge(
                "queued.read.positions",
                "Number of positions in the read requests that are waiting on this node.",
                moment -> moment.figures().queuedReadPositions());
        gauge(
                "entries.under.way",
                "Batches that this node has proposed, and that the cluster has not yet acknowledged. The gauge can exceed its limit, "
                        + "`proposalWindowEntries`. For that limit, the node treats up to 16 small writes, such as brokers' writes, as one batch.",
                moment -> moment.figures().entriesInFlight());
    }

    private void storage() {
        gauge(
                "log.size",
                BYTES,
                "Size of the Raft log on disk.",
                moment -> moment.figures().logBytes());
        gauge(
                "log.disk.free",
                BYTES,
                "Free space on the Raft log's disk. If the free space falls below the setting `logFreeBytesMin`, the node cannot be the "
                        + "leader.",
                moment -> moment.free(StoreFigures::logDiskFreeBytes));
        snapshot(
                "index",
                "",
                "The sequence number of the last Raft log entry that the latest snapshot includes.",
                StoreFigures.Snapshots::index);
        snapshot("size", BYTES, "Size of the latest snapshot.", StoreFigures.Snapshots::bytes);
        snapshot(
                "duration",
                SECONDS,
                "How long the node took to write the latest snapshot.",
                snapshots -> seconds(snapshots.took()));
        snapshot(
                "age",
                SECONDS,
                "Time since the snapshot last matched the node's current offsets. On a healthy node, expect at most 35 s: 30 s plus the "
                        + "setting `flushConsumerOffsetInterval`, 5 s by default.",
                snapshots -> seconds(snapshots.age()));
        gauge(
                "snapshot.disk.free",
                BYTES,
                "Free space on the disk to which the node writes its snapshots.",
                moment -> moment.free(figures -> figures.snapshots().diskFreeBytes()));
        counter(
                "snapshot.failures",
                "Number of failed attempts to write a snapshot, including attempts that failed for lack of disk space.",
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
