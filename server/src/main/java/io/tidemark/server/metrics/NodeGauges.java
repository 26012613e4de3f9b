package io.tidemark.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.ToDoubleFunction;

/** What is so at the moment when somebody looks. All gauges of one look show the same moment. */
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

        /** What is free on a disk, which nobody has looked at before there is a store. */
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
        this.now = look();
        this.lags = MultiGauge.builder("tidemark.follower.lag")
                .description("How many log entries a member has applied less than the leader, which alone tells it")
                .baseUnit("entries")
                .register(registry);
        cluster();
        queues();
        storage();
    }

    private Moment look() {
        return new Moment(store.status(), store.figures(), ready.getAsBoolean(), connections.getAsInt());
    }

    /** Looks anew. */
    void refresh() {
        Moment moment = look();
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
        gauge("ready", "1 when the node would answer a linearizable read now", moment -> moment.ready() ? 1 : 0);
        gauge("leader", "1 when the node leads its cluster", moment -> moment.leads() ? 1 : 0);
        gauge(
                "term",
                "The Raft term that the node last heard of through a leader",
                moment -> moment.status().term());
        gauge(
                "format.level",
                "The cluster's format level, as far as the node has applied the log",
                moment -> moment.status().table().formatLevel());
        gauge(
                "troubles",
                "Things that need a person's eye, as the cluster's status tells them",
                moment -> moment.status().troubles().size());
        gauge(
                "applied.index",
                "The last log entry that is applied",
                moment -> moment.figures().appliedIndex());
        gauge(
                "positions",
                "Positions in the table",
                moment -> moment.status().table().positions());
        gauge(
                "table.filled",
                "ratio",
                "How full the table is, by positionsMax or by the heap that it may take; from 1 on commits create no position",
                moment -> moment.figures().tableFilled());
        gauge(
                "table.hash",
                "The lower half of the table's hash: the same on all nodes that have applied the same entries",
                moment -> moment.status().table().hash() & 0xffff_ffffL);
        gauge("connections", "Clients that are connected", Moment::connections);
        counter(
                "changed.positions",
                "Positions that log entries have set or removed, so that those of all nodes' clients are in it",
                moment -> moment.figures().changedPositions());
    }

    private void queues() {
        gauge(
                "queued.positions",
                "Positions of commits that wait to be proposed",
                moment -> moment.figures().queuedPositions());
        gauge("queued", BYTES, "What they take", moment -> moment.figures().queuedBytes());
        gauge(
                "queued.read.positions",
                "Positions that waiting reads ask for",
                moment -> moment.figures().queuedReadPositions());
        gauge(
                "entries.under.way",
                "Batches that are proposed and not answered yet",
                moment -> moment.figures().entriesUnderWay());
    }

    private void storage() {
        gauge(
                "log.size",
                BYTES,
                "The Raft log on its disk",
                moment -> moment.figures().logBytes());
        gauge(
                "log.disk.free",
                BYTES,
                "What is free on the log's disk",
                moment -> moment.free(StoreFigures::logDiskFreeBytes));
        snapshot("index", "", "The last log entry that the newest snapshot holds", StoreFigures.Snapshots::index);
        snapshot("size", BYTES, "The newest snapshot", StoreFigures.Snapshots::bytes);
        snapshot("duration", SECONDS, "How long the last snapshot took", snapshots -> seconds(snapshots.took()));
        snapshot(
                "age",
                SECONDS,
                "How long ago all that was applied was in a snapshot",
                snapshots -> seconds(snapshots.age()));
        gauge(
                "snapshot.disk.free",
                BYTES,
                "What is free on the snapshots' disk",
                moment -> moment.free(figures -> figures.snapshots().diskFreeBytes()));
        counter(
                "snapshot.failures",
                "How often no snapshot could be taken, for want of space too",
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
