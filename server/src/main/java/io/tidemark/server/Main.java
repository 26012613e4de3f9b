package io.tidemark.server;

import ch.qos.logback.classic.LoggerContext;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.ReplicatedOffsetStore;
import io.tidemark.raft.StoreHost;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.DirectoryInUseException;
import io.tidemark.raft.start.NodeWipedException;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.audit.AuditLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of a node: {@value CommandLine#USAGE}. {@link NodeExitCode} lists the exit codes. */
public final class Main {

    /** Shutdown timeout: enough to transfer leadership and snapshot a large table. Supervisors wait 30 s. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(28);

    /** Shutdown timeout after a store fault. There is nothing to save, and a quick exit allows a quick restart. */
    private static final Duration BROKEN_LIMIT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private Main() {}

    public static void main(String[] arguments) {
        if (List.of(arguments).equals(List.of("--version"))) {
            System.out.println("tidemark " + BuildVersion.CURRENT);
            return;
        }
        exit(Main::openStore, arguments);
    }

    /** Runs a node with a store from this factory, then exits the process. */
    static void exit(StoreFactory storeFactory, String... arguments) {
        disableDnsCache();
        LogEscaper.install((LoggerContext) LoggerFactory.getILoggerFactory());
        Runtime runtime = Runtime.getRuntime();
        StopDeadline deadline = new StopDeadline(STOP_LIMIT, BROKEN_LIMIT, code -> runtime.halt(code.code()));
        NodeProcess node = new NodeProcess(storeFactory, deadline, System.err);
        // After a signal, the JVM exits with 128 + the signal number. Halting in the hook sets the node's own code.
        runtime.addShutdownHook(
                Threads.create("tidemark-stop", () -> runtime.halt(node.stop().code())));
        System.exit(node.run(List.of(arguments)).code());
    }

    /**
     * Makes every lookup reach the system's resolver. By default, the JVM would hide a member's new address for 30 s, and
     * a new name for 10 s. Must run before the first lookup.
     */
    private static void disableDnsCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    private static StoreFactory.OpenStore openStore(StoreSettings settings, StoreHost host)
            throws NodeStartException, InterruptedException {
        try {
            ReplicatedOffsetStore store = ReplicatedOffsetStore.open(settings, host);
            auditBootstrap(store, new LogFileWatch(host.troubles()));
            return new StoreFactory.OpenStore(store, Optional.of(store.peers()), store::close);
        } catch (StartCancelledException e) {
            throw new InterruptedException(e.getMessage());
        } catch (NodeWipedException e) {
            throw new NodeStartException(NodeExitCode.WIPED, String.valueOf(e.getMessage()), e);
        } catch (DirectoryFailedException | DirectoryInUseException e) {
            throw new NodeStartException(NodeExitCode.RESOURCE_MISSING, String.valueOf(e.getMessage()), e);
        } catch (StoreStartException e) {
            throw new NodeStartException(NodeExitCode.DATA_REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new NodeStartException(NodeExitCode.RESOURCE_MISSING, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Writes an offline bootstrap of this node's cluster to the audit log, before any client is served. If the file
     * cannot be written, the node still serves, and the next start retries.
     */
    private static void auditBootstrap(ReplicatedOffsetStore store, LogFileWatch logFiles) {
        try {
            store.reportBootstrap(bootstrap -> {
                LOG.info("the cluster was bootstrapped while this node was stopped: {}", bootstrap);
                try (AuditLog audit = new AuditLog(store)) {
                    audit.reportBootstrap(bootstrap);
                }
                logFiles.requireWritten(AuditLog.LOGGER);
            });
        } catch (UncheckedIOException e) {
            LOG.error("cannot record the cluster's bootstrap in the audit log; the next start will retry", e);
        }
    }
}
