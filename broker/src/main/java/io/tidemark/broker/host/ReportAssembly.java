package io.tidemark.broker.host;

import io.tidemark.broker.host.release.Mechanism;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.host.reports.ClusterBrokers;
import io.tidemark.broker.host.reports.Heartbeats;
import io.tidemark.broker.host.reports.RocketMqCoverage;
import io.tidemark.broker.host.reports.RocketMqQueues;
import io.tidemark.broker.lag.LagTracker;
import io.tidemark.broker.lag.Reporter;
import io.tidemark.broker.replica.KnownPeers;
import io.tidemark.broker.replica.Neighbours;
import io.tidemark.broker.replica.ReplicaReporter;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.wire.ClusterConnection;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.ReplicaReport;
import io.tidemark.broker.wire.Texts;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/** Builds the parts that report to the nodes: this replica's verdict, and the lag of its queues. */
final class ReportAssembly {
    final Heartbeats heartbeats;
    final ReplicaReporter member;
    final RocketMqQueues queues;
    final LagTracker lag;

    private final CoreAssembly core;
    private final ClusterBrokers cluster;

    ReportAssembly(CoreAssembly core) {
        this.core = core;
        heartbeats = new Heartbeats(core.logger);
        cluster = new ClusterBrokers(core.controller, core.logger);
        member = new ReplicaReporter(
                core.broker::address,
                identity(core.settings, core.mode, core.version),
                () -> forecast(core),
                new RocketMqCoverage(
                        core.controller,
                        core.broker,
                        core.broker.log(),
                        core.version,
                        heartbeats,
                        core.settings,
                        core.guard,
                        core.dledger),
                core.broker.replication(),
                new KnownPeers(core.store.resolve("tidemark.peers"), core.logger::warn),
                new Neighbours(cluster::others, core.store.resolve("tidemark.retired"), core.logger::warn),
                new ClusterConnection(core.settings, core.brokerName, core.guard),
                core.logger);
        queues = new RocketMqQueues(
                core.controller, core.broker.log(), heartbeats, core.broker.consumers().pulls, cluster);
        lag = new LagTracker(
                core.table::rows,
                core.table.changes(),
                queues,
                core.replicator.events().resets()::statuses,
                core.replicator::record,
                System::nanoTime,
                System::currentTimeMillis);
    }

    private static Forecast forecast(CoreAssembly core) {
        Forecast forecast = core.replicator.status().forecast();
        if (!core.settings.releaseProblem().isEmpty()) {
            forecast = forecast.unprotected(
                    "untested-release", core.settings.releaseProblem(), core.settings.releaseRemedy());
        }
        forecast = core.watch.amend(forecast, core.connections, core.guard.roundTripMillis());
        return core.mechanisms.amend(core.dledger == null ? forecast : core.dledger.amend(forecast));
    }

    /** Starts the threads, which end when the replicator stops. */
    void start() {
        if (core.mechanisms.isOn(Mechanism.REPORTS)) {
            new Reporter(lag, core.questions, core.connections.get(), core.replicator::token, core.logger)
                    .start(core.replicator::isStopped);
            cluster.start(core.broker::isRunning, core.replicator::isStopped);
        }
        member.start(core.broker::isRunning, core.replicator::isStopped);
    }

    /** Nodes and alert rules take the mode "observe" for a pilot, whose verdict is no cause for an alert. */
    static ReplicaReport.Identity identity(PluginSettings settings, Mode mode, RocketMqVersion version) {
        return new ReplicaReport.Identity(
                ThreadLocalRandom.current().nextLong(),
                settings.isForcedToObserve ? "forced-observe" : Texts.label(mode),
                Objects.toString(Installation.class.getPackage().getImplementationVersion(), ""),
                version.name);
    }
}
