package io.tidemark.server;

import io.tidemark.history.store.NodeHistory;
import io.tidemark.raft.ReplicatedOffsetStore;
import io.tidemark.raft.StoreHost;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.identity.NodeStorage;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.DirectoryInUseException;
import io.tidemark.raft.start.NodeWipedException;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.settings.ServerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the replicated store, and maps its failures to exit codes. Used by the node's main thread. */
final class ReplicatedStoreFactory implements StoreFactory {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedStoreFactory.class);

    /** The storage between {@link #prepare} and {@link #open}. */
    private @Nullable NodeStorage prepared;

    @Override
    public void prepare(StoreSettings settings) {
        prepared = new NodeStorage(new DataDirectory(settings.rootDir(), settings.logPath()));
        boolean started = prepared.inspectInBackground(settings.nodeId());
        LOG.debug("inspecting the storage in the background: {}", started);
    }

    @Override
    public void abandon() {
        if (prepared != null) {
            prepared.close();
        }
    }

    @Override
    public StoreFactory.OpenStore open(ServerSettings settings, StoreHost host)
            throws NodeStartException, InterruptedException {
        NodeStorage storage = Objects.requireNonNull(prepared, "prepare was not called");
        prepared = null;
        try {
            ReplicatedOffsetStore store = ReplicatedOffsetStore.open(
                    settings.store(), host, storage, source -> NodeHistory.of(settings.history(), source));
            auditBootstrap(store, new LogFileWatch(host.troubles()));
            return new StoreFactory.OpenStore(
                    store, store.subscriber(NodeHistory.class), Optional.of(store.peers()), store::close);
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
