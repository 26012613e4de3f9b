package io.tidemark.broker.host;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Mechanism;
import io.tidemark.broker.host.release.Mechanisms;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.RuntimeInfo;
import io.tidemark.broker.settings.OwnFile;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.ReplicatorThreads;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.PluginLog;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.Properties;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.BrokerPathConfigHelper;
import org.jspecify.annotations.Nullable;

/** Installs the plug-in in a broker that has loaded its store but has not started. It leaves the wiring to three assemblies, and handles their failures. */
public final class Installation {
    private Installation() {}

    /** Installs the plug-in. An exception ends the broker's start, and needs a {@code tidemarkStrict} that is true or invalid. */
    public static void install(BrokerController controller) {
        PluginLog logger = BrokerLogger.of(controller);
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        SiteListener.install(controller, loader, logger);

        Hooks hooks = null;
        boolean mayBeStrict = Boolean.getBoolean("tidemark.strict");
        try {
            Properties ofBroker = brokerConf(controller);
            mayBeStrict |= isStrict(ofBroker);
            Path ownFile = OwnFile.of(
                    OwnFile.rocketMqHome(), controller.getBrokerConfig().getBrokerName(), startedWith(controller));
            Properties brokerConf = OwnFile.addTo(ofBroker, ownFile);
            mayBeStrict |= isStrict(brokerConf);
            PluginJars.warnIfSeveral(loader, logger);
            RocketMqVersion version = RocketMqVersion.current();
            PluginSettings settings;
            try {
                settings = PluginSettings.load(brokerConf, System.getProperties(), version.nameIfNewer());
            } catch (IllegalArgumentException strictOrInvalid) {
                mayBeStrict = true;
                throw strictOrInvalid;
            }
            mayBeStrict = settings != null && settings.strict;
            if (settings == null) {
                stayInactive(controller, brokerConf, ownFile, logger);
            } else {
                settings.warnings().forEach(logger::warn);
                hooks = new Hooks(logger);
                start(controller, settings, version, hooks, logger);
            }
        } catch (IOException | RuntimeException | Error e) {
            // Also for a strict broker, whose container keeps running.
            boolean isStock = hooks == null || hooks.removeAll();
            if (mayBeStrict) {
                logger.error("the broker does not start: " + e.getMessage(), e);
                throw new IllegalStateException(e.getMessage(), e);
            }
            String cause = isStock
                    ? "the plug-in cannot start, so the broker runs as a stock broker: " + e
                    : "the plug-in cannot start, and cannot remove its hooks: " + e
                            + ". Restart the broker without the plug-in's jar";
            logger.error(cause, e);
            showCause(controller, cause, logger);
        }
    }

    private static boolean isStrict(Properties settings) {
        return Boolean.parseBoolean(settings.getProperty("tidemarkStrict", "").trim());
    }

    private static void stayInactive(
            BrokerController controller, Properties brokerConf, @Nullable Path ownFile, PluginLog logger) {
        String cause = PluginSettings.explainMissingServers(brokerConf, System.getProperties());
        if (cause == null && ownFile == null) {
            cause = "the plug-in does nothing. " + OwnFile.OF_OTHERS;
        }
        if (cause == null) {
            logger.info("tidemarkServers is set neither in broker.conf nor in " + ownFile
                    + ", so the plug-in does nothing");
        } else {
            logger.warn(cause);
            showCause(controller, cause, logger);
        }
    }

    private static void showCause(BrokerController controller, String cause, PluginLog logger) {
        try {
            RuntimeInfo.show(controller, new Hooks(logger), () -> Collections.singletonMap("tidemarkCause", cause));
        } catch (RuntimeException | Error e) {
            logger.error("cannot add tidemarkCause to brokerStatus", e);
        }
    }

    /** Returns the broker's settings. A broker in a container registers them only later, but knows its file. */
    private static Properties brokerConf(BrokerController controller) throws IOException {
        Path file = fileInContainer(controller);
        return file == null
                ? (Properties) Symbol.ALL_SETTINGS.get(Symbol.CONFIGURATION.get(controller))
                : PluginSettings.read(file);
    }

    /** Returns the broker's settings file. Without -c, that is a default, which need not exist. */
    private static Path startedWith(BrokerController controller) {
        Path file = fileInContainer(controller);
        return file == null ? Paths.get(BrokerPathConfigHelper.getBrokerConfigPath()) : file;
    }

    /** Outside a container, brokerConfigPath is only where updateBrokerConfig saves, and may be empty. */
    private static @Nullable Path fileInContainer(BrokerController controller) {
        Object file = Symbol.SETTINGS_FILE.call(controller.getBrokerConfig());
        return file == null || !Symbol.IN_CONTAINER.isTrue(controller.getBrokerConfig())
                ? null
                : Paths.get(file.toString());
    }

    private static void start(
            BrokerController controller,
            PluginSettings settings,
            RocketMqVersion version,
            Hooks hooks,
            PluginLog logger)
            throws IOException {
        version.requireSupported();
        if (settings.releaseProblem().isEmpty()) {
            version.warnIfUntested(logger);
        } else {
            logger.warn(settings.releaseProblem() + " " + settings.releaseRemedy());
        }
        Mode mode = settings.observes ? Mode.OBSERVE : settings.strict ? Mode.STRICT : Mode.FULL;
        Mechanisms mechanisms = new Mechanisms(version, RocketMqLog.usesDledger(controller));
        if (!mechanisms.isOn(Mechanism.OFFSETS)) {
            if (!settings.strict && !settings.servers.isEmpty()) {
                UnsupportedReplica.report(
                        controller, settings, ReportAssembly.identity(settings, mode, version), mechanisms, logger);
            }
            throw new IllegalStateException(mechanisms.defect());
        }
        if (!mechanisms.defect().isEmpty()) {
            logger.warn(mechanisms.defect() + " Update the plug-in's jar");
        }
        CoreAssembly core = new CoreAssembly(controller, settings, version, mechanisms, mode, hooks, logger);
        ReportAssembly reports = new ReportAssembly(core);
        HookAssembly requests = new HookAssembly(core, reports);
        requests.install();
        reports.start();
        // Last, because these threads make the broker's own services wait for them.
        PluginThreads.start(new ReplicatorThreads(core.replicator, logger), requests, reports.member, hooks);
        logger.info("installed for brokerName=" + core.brokerName + " observe=" + settings.observes + " strict="
                + settings.strict + " version="
                + Installation.class.getPackage().getImplementationVersion() + " mechanisms=" + mechanisms);
    }
}
