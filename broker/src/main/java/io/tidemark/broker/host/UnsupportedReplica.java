package io.tidemark.broker.host;

import io.tidemark.broker.host.release.Mechanisms;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.replica.KnownPeers;
import io.tidemark.broker.replica.Neighbours;
import io.tidemark.broker.replica.ReplicaReporter;
import io.tidemark.broker.replica.Replication;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.wire.ClusterConnection;
import io.tidemark.broker.wire.ClusterGuard;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.ReplicaReport;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.broker.BrokerController;

/** A broker whose RocketMQ lacks something essential. The plug-in changes nothing in it, and only sends reports that say why. */
final class UnsupportedReplica {
    private UnsupportedReplica() {}

    static void report(
            BrokerController controller,
            PluginSettings settings,
            ReplicaReport.Identity identity,
            Mechanisms mechanisms,
            PluginLog logger)
            throws IOException {
        String name = BrokerName.inTidemark(controller.getBrokerConfig().getBrokerName());
        Path store = Paths.get(controller.getMessageStoreConfig().getStorePathRootDir());
        ClusterGuard guard = new ClusterGuard(
                settings, name, controller.getBrokerAddr()::equals, store.resolve("tidemark.cluster"), logger::warn);
        guard.start();
        AtomicBoolean running = (AtomicBoolean) Symbol.RUNNING.call(controller.getPullRequestHoldService());
        new ReplicaReporter(
                        controller::getBrokerAddr,
                        identity,
                        () -> mechanisms.amend(forecast(controller)),
                        servesConsumers -> Collections.emptyList(),
                        Replication.NONE,
                        new KnownPeers(store.resolve("tidemark.peers"), logger::warn),
                        new Neighbours(Collections::emptyList, store.resolve("tidemark.retired"), logger::warn),
                        new ClusterConnection(settings, name, guard),
                        logger)
                .start(() -> running == null || running.get(), () -> Symbol.SHUT_DOWN.isTrue(controller));
    }

    /** A slave reports no role, because the nodes would take one without a known connection for disconnected. */
    private static Forecast forecast(BrokerController controller) {
        String role = (controller.getBrokerConfig().getBrokerId() == 0 ? Role.master(0) : Role.STARTING).label();
        return new Forecast(
                Forecast.Outcome.UNKNOWN, "", "", "", role, 0, Forecast.NO_FIGURE, null, Collections.emptyList());
    }
}
