package io.tidemark.broker.host;

import io.tidemark.broker.host.dledger.DledgerQueues;
import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.offsets.StockOffsetTable;
import io.tidemark.broker.host.release.Mechanism;
import io.tidemark.broker.host.release.Mechanisms;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.lag.Questions;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.SystemEnvironment;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.ClusterConnection;
import io.tidemark.broker.wire.ClusterGuard;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.jspecify.annotations.Nullable;

/** Builds the replicator, and its adapters to the broker and to Tidemark. The other assemblies take their parts from here. */
final class CoreAssembly {
    final BrokerController controller;
    final PluginSettings settings;
    final RocketMqVersion version;
    final Mechanisms mechanisms;
    final Mode mode;
    final Hooks hooks;
    final PluginLog logger;

    /** Null without DLedger, or in a release that needs no repair. */
    final @Nullable DledgerQueues dledger;

    final SettingsWatch watch;
    final String brokerName;
    final StockOffsetTable table;
    final RocketMqBroker broker;
    final Path store;
    final ClusterGuard guard;
    final Questions questions = new Questions();
    final Supplier<Tidemark> connections;
    final Replicator replicator;

    CoreAssembly(
            BrokerController controller,
            PluginSettings settings,
            RocketMqVersion version,
            Mechanisms mechanisms,
            Mode mode,
            Hooks hooks,
            PluginLog logger)
            throws IOException {
        this.controller = controller;
        this.settings = settings;
        this.version = version;
        this.mechanisms = mechanisms;
        this.mode = mode;
        this.hooks = hooks;
        this.logger = logger;
        // The repair comes first: it needs no Tidemark, and all other parts read the queues.
        dledger = mechanisms.isOn(Mechanism.QUEUE_REPAIR)
                ? new DledgerQueues(controller, settings.observes, hooks, logger)
                : null;
        SettingsUpdates.install(controller, hooks, logger);
        watch = new SettingsWatch(settings, logger);
        if (settings.servers.isEmpty()) {
            throw new IllegalArgumentException(watch.problem());
        }
        brokerName = BrokerName.inTidemark(controller.getBrokerConfig().getBrokerName());
        table = new StockOffsetTable(controller, mode, hooks);
        broker = new RocketMqBroker(controller, table, version, mechanisms, mode, settings.flushIntervalMillis, hooks);
        if (dledger != null) {
            broker.log().withholdProofWhile(dledger::proveNothing);
        }
        store = Paths.get(controller.getMessageStoreConfig().getStorePathRootDir());
        guard = new ClusterGuard(
                settings, brokerName, broker::isOwnOrMasterAddress, store.resolve("tidemark.cluster"), logger::warn);
        guard.start();
        connections = () -> new ClusterConnection(settings, brokerName, guard).passingQuestionsTo(questions::add);
        if (settings.strict) {
            requireReachable(connections, settings);
        }
        replicator = new Replicator(
                broker, connections, settings.attachTimeoutMillis, mode, new SystemEnvironment(logger), logger);
        // This also ends the threads.
        hooks.onRemoval(replicator::abandon);
        hooks.guard.reportTo(replicator::failed);
        if (dledger != null) {
            dledger.recordIn(replicator::record);
        }
    }

    private static void requireReachable(Supplier<Tidemark> connections, PluginSettings settings) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.attachTimeoutMillis);
        try (Tidemark tidemark = connections.get()) {
            for (int attempts = 1; ; attempts++) {
                try {
                    tidemark.describeClaim();
                    return;
                } catch (IOException e) {
                    if (attempts >= settings.servers.size() && System.nanoTime() - deadlineNanos >= 0) {
                        throw new UncheckedIOException(
                                "tidemarkStrict=true, and Tidemark is not available: " + e.getMessage()
                                        + ". Start Tidemark, or set tidemarkStrict=false to use the broker's own offsets",
                                e);
                    }
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                }
            }
        }
    }
}
