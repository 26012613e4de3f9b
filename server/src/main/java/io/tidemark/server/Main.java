package io.tidemark.server;

import ch.qos.logback.classic.LoggerContext;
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
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of one node: {@value CommandLine#USAGE}. Its exit codes are {@link NodeExitCode}. */
public final class Main {

    /** Time enough to hand leadership over and to write a snapshot of a large table; supervisors wait 30 s. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(28);

    /** A broken store has nothing left to save; the sooner it ends, the sooner it is started again. */
    private static final Duration BROKEN_LIMIT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private Main() {}

    public static void main(String[] arguments) {
        exit(Main::openStore, arguments);
    }

    /** Runs a node with stores of this factory, then ends the process. */
    static void exit(StoreFactory storeFactory, String... arguments) {
        LogEscaper.install((LoggerContext) LoggerFactory.getILoggerFactory());
        Runtime runtime = Runtime.getRuntime();
        StopDeadline deadline = new StopDeadline(STOP_LIMIT, BROKEN_LIMIT, code -> runtime.halt(code.code()));
        NodeProcess node = new NodeProcess(storeFactory, deadline, System.err);
        // A JVM that is told to end by a signal exits with 128 + its number; halting in the hook gives the code
        // instead.
        runtime.addShutdownHook(
                Threads.create("tidemark-stop", () -> runtime.halt(node.stop().code())));
        System.exit(node.run(List.of(arguments)).code());
    }

    private static StoreFactory.OpenStore openStore(StoreSettings settings, StoreHost host)
            throws NodeStartException, InterruptedException {
        try {
            ReplicatedOffsetStore store = ReplicatedOffsetStore.open(settings, host);
            tellFounding(store, new LogFileWatch(host.troubles()));
            return new StoreFactory.OpenStore(store, store::close);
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
     * Has the audit log say who founded this node's cluster while the node was stopped, before anybody is served. When its file
     * cannot be written, the node serves all the same, and the next start tells it again.
     */
    private static void tellFounding(ReplicatedOffsetStore store, LogFileWatch logFiles) {
        try {
            store.tellFounding(founding -> {
                LOG.info("the cluster was bootstrapped while this node was stopped: {}", founding);
                try (AuditLog audit = new AuditLog(store)) {
                    audit.tellFounding(founding);
                }
                logFiles.requireWritten(AuditLog.LOGGER);
            });
        } catch (UncheckedIOException e) {
            LOG.error("cannot record the cluster's bootstrap in the audit log; the next start will retry", e);
        }
    }
}
