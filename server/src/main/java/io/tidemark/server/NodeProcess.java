package io.tidemark.server;

import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.StoreFault;
import io.tidemark.raft.StoreHost;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.CommandLine.UsageException;
import io.tidemark.server.StoreFactory.OpenStore;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.http.ApiResources;
import io.tidemark.server.http.HealthResources;
import io.tidemark.server.http.HttpAuthentication;
import io.tidemark.server.http.HttpListener;
import io.tidemark.server.http.HttpResource;
import io.tidemark.server.http.NodeHealth;
import io.tidemark.server.http.PageResources;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.metrics.NodeMetrics;
import io.tidemark.server.remoting.ListenException;
import io.tidemark.server.remoting.RemotingListener;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.settings.ServerSettings;
import io.tidemark.server.settings.SettingsException;
import io.tidemark.server.verdict.GainFile;
import io.tidemark.server.verdict.SkipReader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifecycle of a node, from its command line to its exit code, on the thread that calls {@link #run}. Other threads
 * only request shutdown: the operator through {@link #stop}, and the store after a fault.
 *
 * <p>The ports are bound before the store is opened, so a node that clients cannot reach does not join its cluster.
 * Until the store is open, clients get a "node is starting" error, and the health endpoint reports what the node is
 * waiting for. The stored data is loaded while the ports are being bound.
 */
final class NodeProcess {

    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

    private final StoreFactory storeFactory;
    private final StopDeadline deadline;
    private final PrintStream errors;

    /** The reason for shutdown; the first one wins. */
    private final CompletableFuture<NodeExitCode> ending = new CompletableFuture<>();

    private final CompletableFuture<NodeExitCode> ended = new CompletableFuture<>();

    private final Object openerLock = new Object();

    /** The thread that is opening the store, or null. Guarded by the lock, so that no other work is interrupted. */
    private @Nullable Thread opener;

    /**
     * @param deadline halts the process if shutdown takes too long
     * @param errors receives errors in the command line and the settings
     */
    NodeProcess(StoreFactory storeFactory, StopDeadline deadline, PrintStream errors) {
        this.storeFactory = storeFactory;
        this.deadline = deadline;
        this.errors = errors;
    }

    /** Starts the node, serves until shutdown is requested, shuts down cleanly and returns the exit code. */
    NodeExitCode run(List<String> arguments) {
        NodeExitCode code;
        try {
            CommandLine commandLine = CommandLine.parse(arguments);
            code = serve(ServerSettings.load(
                    commandLine.config(), System.getenv(), commandLine.overrides(), commandLine.form()));
        } catch (UsageException | SettingsException e) {
            errors.println(e.getMessage());
            code = NodeExitCode.BAD_SETTINGS;
        } catch (ListenException e) {
            LOG.error("{}", e.getMessage());
            code = NodeExitCode.RESOURCE_MISSING;
        } catch (NodeStartException e) {
            if (ending.isDone()) {
                // JRaft reports an interrupt during storage loading as a storage failure.
                LOG.warn("shutdown requested during startup; {}", e.getMessage());
            } else {
                LOG.error("the node cannot start", e.getCause());
                LOG.error("{}", e.getMessage()); // below the stack trace: a supervisor shows only the last lines
            }
            code = ending.getNow(e.exitCode());
        } catch (InterruptedException e) {
            LOG.info("shutdown requested during startup");
            code = ending.getNow(NodeExitCode.UNEXPECTED);
        } catch (RuntimeException | LinkageError e) {
            LOG.error("the node is exiting after an unexpected error", e);
            code = NodeExitCode.UNEXPECTED;
        }
        ended.complete(code);
        LOG.info("the node has stopped, exitCode={} {}", code.code(), code);
        return code;
    }

    /** Requests a clean shutdown and waits for it. Must not be called on the thread that runs the node. */
    NodeExitCode stop() {
        end(NodeExitCode.ORDERED_STOP, NodeExitCode.UNEXPECTED);
        return ended.join();
    }

    private NodeExitCode serve(ServerSettings settings)
            throws SettingsException, ListenException, NodeStartException, InterruptedException {
        LOG.info("node={} is starting, version={}", settings.store().nodeId(), BuildVersion.CURRENT);
        Troubles troubles = new Troubles(TroubleWording::line);
        warnOfMemoryLimit(troubles);
        OpenPorts ports = new OpenPorts(settings);
        ports.requireClosed();
        AccessControl access = ports.access(troubles);
        storeFactory.prepare(settings.store());
        ScheduledExecutorService timer = Threads.scheduler("tidemark-timer");
        StartingStore store = new StartingStore(settings.store().nodeId(), troubles, task -> {
            Future<?> unused = timer.schedule(task, StartingStore.REJECTION_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        });
        NodeHealth health = new NodeHealth(store);
        try (LogFileWatch logFiles = new LogFileWatch(troubles);
                LogWriter logWriter = new LogWriter();
                NodeLag lag = new NodeLag(store, settings.meteredGroups());
                NodeMetrics metrics = new NodeMetrics(settings.slowCommit());
                RemotingListener listener = RemotingListener.start(
                        settings.listen(),
                        store,
                        lag,
                        settings.brokerName(),
                        settings.store().clientAddress(),
                        access,
                        metrics.requests(),
                        troubles);
                HttpListener http = HttpListener.start(
                        settings.http(),
                        resources(
                                PageResources.all(),
                                HealthResources.of(store, health),
                                metrics.resources(store, access),
                                ApiResources.of(
                                        store,
                                        listener.localRequests(),
                                        settings.shown(),
                                        troubles::certificatesEndMillis,
                                        health::whyNotReady,
                                        new BrokerNames(settings.brokerName()).told(""))),
                        settings.accounts().isPresent()
                                ? HttpAuthentication.byAccounts(listener.localRequests())
                                : HttpAuthentication.OFF,
                        troubles)) {
            logFiles.start();
            logWriter.every(5, logFiles::reopenFailedFiles);
            logWriter.every(1, metrics::writeLog);
            logWriter.every(1, listener::writeLog);
            logWriter.every(1, http::writeLog);
            LOG.info(
                    "node={} listens on {}, for HTTP on {}",
                    settings.store().nodeId(),
                    listener.address(),
                    http.address());
            ports.warnings(access.servesUnauthenticated()).forEach(LOG::warn);
            settings.meteredGroups().warnings().forEach(LOG::warn);
            metrics.watch(store, health::isReady, listener::connections);
            metrics.watchBrokers(store, new BrokerNames(settings.brokerName()));
            metrics.watchCertificates(troubles::certificatesEndMillis);
            metrics.watchGroups(lag);
            metrics.watchVerdicts(listener.brokerMembers());
            metrics.watchSkips(
                    () -> new SkipReader(store.history(), new BrokerNames(settings.brokerName())),
                    listener.brokerMembers(),
                    store::nowMillis);
            health.start(timer);
            StoreHost host = new StoreHost(
                    troubles,
                    metrics.store(),
                    fault -> {
                        health.broke(fault.remark());
                        faulted(fault);
                    },
                    listener.afterReading(),
                    timer,
                    store.bootstrap());
            OpenStore open = openStore(settings, host);
            LOG.info("node={} is open", settings.store().nodeId());
            GainFile gain = new GainFile(settings.store().rootDir(), listener.brokerMembers());
            logWriter.every(15, gain::save);
            open.peers().ifPresent(lag::start);
            open.peers().ifPresent(listener.brokerMembers()::start);
            startServing(open, store, settings);

            NodeExitCode code = ending.join();
            LOG.info("node={} is stopping: {}", settings.store().nodeId(), code);
            health.stopping();
            listener.stopAccepting();
            close(open);
            gain.save();
            if (code == NodeExitCode.ORDERED_STOP) {
                listener.awaitLastRequests();
            }
            return code;
        } finally {
            timer.shutdownNow();
            storeFactory.abandon();
        }
    }

    /** Raises the start script's warning. The script reads the limit, because the JVM can miss it. */
    private static void warnOfMemoryLimit(Troubles troubles) {
        String warning = System.getProperty("tidemark.memoryWarning", "");
        if (!warning.isEmpty()) {
            LOG.warn("{}", warning);
            troubles.report("memory-limit", warning);
        }
    }

    /**
     * Starts serving from the open store. Writes and linearizable reads are enabled once brokerName is known to match
     * the stored data, and that data has the newest format level. On a mismatch the node exits.
     */
    private void startServing(OpenStore open, StartingStore store, ServerSettings settings)
            throws InterruptedException {
        FormatRaise raise = new FormatRaise(open.store(), ending);
        try {
            BrokerNameCheck check =
                    new BrokerNameCheck(settings.brokerName(), settings.store().rootDir(), open.store(), ending);
            check.checkLoaded();
            store.opened(open.store(), () -> raise.isRaised() ? check.whyNotYet() : raise.whyNotYet());
            if (check.checkCommitted() && raise.await()) {
                store.checked(open.history());
            }
        } catch (SettingsException e) {
            errors.println(e.getMessage());
            end(NodeExitCode.BAD_SETTINGS, NodeExitCode.BAD_SETTINGS);
        } catch (IOException e) {
            errors.println("cannot read or write the file broker-name in storePathRootDir="
                    + settings.store().rootDir() + ": " + e + ". Check its permissions, and the disk's free space");
            end(NodeExitCode.BAD_SETTINGS, NodeExitCode.BAD_SETTINGS);
        }
    }

    /** Merges the node's HTTP resources into one map by path. */
    @SafeVarargs
    private static Map<String, HttpResource> resources(Map<String, HttpResource>... parts) {
        Map<String, HttpResource> resources = new HashMap<>();
        for (Map<String, HttpResource> part : parts) {
            resources.putAll(part);
        }
        return resources;
    }

    /** Opens the store. A shutdown request interrupts the wait for other members. */
    private OpenStore openStore(ServerSettings settings, StoreHost host)
            throws NodeStartException, InterruptedException {
        synchronized (openerLock) {
            opener = Thread.currentThread();
            if (ending.isDone()) {
                opener.interrupt();
            }
        }
        try {
            return storeFactory.open(settings, host);
        } finally {
            synchronized (openerLock) {
                opener = null;
                // Clear an interrupt that arrived too late for the open, so that it does not abort the close.
                boolean late = Thread.interrupted();
                LOG.debug("finished opening the store, interrupted={}", late);
            }
        }
    }

    /** Closes the store. A failure is logged and does not change the exit code. */
    private static void close(OpenStore open) {
        try {
            open.close().run();
        } catch (RuntimeException e) {
            LOG.error("the store could not be closed cleanly", e);
        }
    }

    private void faulted(StoreFault fault) {
        LOG.error("replication failed and this process cannot recover: {}", fault.remark(), fault.cause());
        NodeExitCode why = fault.healedByRestart() ? NodeExitCode.REPLICATION_FAULT : NodeExitCode.DATA_REFUSED;
        end(why, why);
    }

    private void end(NodeExitCode why, NodeExitCode whenLate) {
        if (ending.complete(why)) {
            deadline.start(ended, whenLate);
            synchronized (openerLock) {
                if (opener != null) {
                    opener.interrupt();
                }
            }
        }
    }
}
