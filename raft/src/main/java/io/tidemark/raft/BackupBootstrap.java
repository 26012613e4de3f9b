package io.tidemark.raft;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.recovery.SingleNodeBootstrap;
import io.tidemark.raft.recovery.StoppedNode;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.storage.LastTable;
import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.table.snapshot.SnapshotFormatException;
import io.tidemark.table.stopped.BootstrapPlan.Standing;
import io.tidemark.table.stopped.OfflineBootstrap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bootstraps a cluster from the offsets in a backup, for {@code tidemark restore}. */
public final class BackupBootstrap {

    private static final Logger LOG = LoggerFactory.getLogger(BackupBootstrap.class);

    private BackupBootstrap() {}

    /** Prepares the bootstrap; see {@link io.tidemark.table.stopped.OfflineBootstrapper#withBackup}. */
    public static OfflineBootstrap prepare(StoreSettings settings, Path file, boolean execute) throws IOException {
        LoadedSnapshot backup = load(file);
        return SingleNodeBootstrap.prepare(settings, execute, node -> prepare(node, backup));
    }

    private static LoadedSnapshot load(Path file) throws IOException {
        LoadedSnapshot backup;
        try {
            backup = new OffsetSnapshotLoader().load(file);
        } catch (SnapshotFormatException e) {
            throw new IOException(file + ": " + e.problem() + ". Nothing was changed.", e);
        }
        if (backup.origin().isOfAPart()) {
            throw new IOException(file
                    + " is a partial export: restoring it would lose all other positions, and their consumers would"
                    + " skip or re-read messages. Nothing was changed. Restore a backup, or form a new cluster and"
                    + " use 'tidemark offsets import'.");
        }
        return backup;
    }

    private static SingleNodeBootstrap prepare(StoppedNode node, LoadedSnapshot backup)
            throws StoreStartException, IOException {
        TableSummary summary = backup.summary();
        String origin = backup.origin().clusterId();
        Optional<LastTable> present = present(node);
        String objection = node.running(present.map(LastTable::voters).orElse(List.of())).stream()
                .findFirst()
                .map(other -> other.nodeId() + " runs at " + other.address() + " and belongs to cluster "
                        + other.clusterId()
                        + ". Restoring a backup bootstraps a new cluster, so stop the nodes of that cluster"
                        + " first. To load offsets into a running cluster, use 'tidemark offsets import'.")
                .orElse("");
        return new SingleNodeBootstrap(
                "restore",
                node,
                new LastTable(backup.table(), summary.index(), summary.term(), List.of()),
                origin,
                node.address(),
                List.of(),
                standing(node, present, summary, origin),
                objection);
    }

    /** Returns the offsets in the data directory; empty if they are missing or corrupt. */
    private static Optional<LastTable> present(StoppedNode node) throws DirectoryFailedException {
        try {
            return Optional.of(LastTable.read(node.directory(), FormatLevel.OLDEST));
        } catch (DamagedStorageException e) {
            LOG.debug("the data directory has no readable offsets for the backup to replace", e);
            return Optional.empty();
        }
    }

    private static Standing standing(StoppedNode node, Optional<LastTable> present, TableSummary backup, String origin)
            throws StoreStartException {
        Optional<String> cluster;
        try {
            cluster = node.bootstrapper().presentCluster();
        } catch (DamagedStorageException e) {
            LOG.debug("the identity file is corrupt; the backup will replace it", e);
            return Standing.USED;
        }
        if (cluster.isEmpty()) {
            return Standing.EMPTY;
        }
        boolean bootstrapped = !cluster.get().equals(origin)
                && present.filter(last -> last.table().summary().equals(backup)
                                && last.voters().equals(List.of(node.address())))
                        .isPresent();
        return bootstrapped ? Standing.FOUNDED : Standing.USED;
    }
}
