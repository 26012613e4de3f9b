package io.tidemark.raft.identity;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.start.WrongNodeException;
import io.tidemark.raft.storage.ContinuedStorage;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.LastTable;
import io.tidemark.raft.storage.NewStorage;
import io.tidemark.raft.storage.StorageInspection;
import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps a single-node cluster on a stopped node, from existing offsets. Other nodes are then added as usual. The
 * cluster gets a new id, so that nodes of the old cluster cannot talk to it or be mistaken for its members. It also
 * records the old cluster's id, and old nodes that see this refuse to start; see {@link ForeignCheck}. Used by one
 * thread, which holds the directory's lock.
 */
public final class OfflineBootstrapper {

    private static final Logger LOG = LoggerFactory.getLogger(OfflineBootstrapper.class);

    private final IdentitySettings settings;
    private final DataDirectory directory;

    public OfflineBootstrapper(IdentitySettings settings, DataDirectory directory) {
        this.settings = settings;
        this.directory = directory;
    }

    /** The cluster that the directory belongs to; empty when it belongs to none. */
    public Optional<String> presentCluster() throws StoreStartException {
        return present().map(StoredIdentity::clusterId);
    }

    /** Returns the format level at which the directory's cluster started; the oldest level if there is no cluster. */
    public int initialFormatLevel() throws StoreStartException {
        return present().map(StoredIdentity::initialFormatLevel).orElse(FormatLevel.OLDEST);
    }

    private Optional<StoredIdentity> present() throws StoreStartException {
        Optional<StoredIdentity> present;
        try {
            present = new IdentityFile(directory).read();
        } catch (IOException e) {
            throw StorageInspection.corruption(directory.identityFile(), e);
        }
        if (present.isPresent() && !present.get().nodeId().equals(settings.nodeId())) {
            throw new WrongNodeException(directory.identityFile(), present.get().nodeId(), settings.nodeId());
        }
        return present;
    }

    /**
     * Writes the new storage to a staging directory, verifies it, and moves it into place. A failure before the move
     * deletes the staging directory.
     *
     * @param origin the cluster that the offsets came from, or "" if it is unknown
     * @param command the command's name, for the {@link BootstrapRecord}
     * @param reason the operator's reason, or ""
     * @return the new cluster's id
     */
    public String bootstrap(LastTable offsets, String origin, String command, String reason)
            throws StoreStartException, IOException {
        return bootstrap(
                offsets,
                origin,
                command,
                reason,
                offsets.table().summary().formatLevel(),
                (next, owner) -> NewStorage.create(
                        next,
                        owner,
                        offsets.table().freeze(),
                        Math.max(1, offsets.index()),
                        Math.max(1, offsets.term()),
                        settings.address()));
    }

    /** Like {@link #bootstrap}, for offsets that were read from this directory. Keeps the log entries after the snapshot. */
    public String bootstrapFromOwnLog(LastTable offsets, String origin, String command, String reason)
            throws StoreStartException, IOException {
        return bootstrap(
                offsets,
                origin,
                command,
                reason,
                initialFormatLevel(),
                (next, owner) -> ContinuedStorage.create(directory, offsets, next, owner, settings.address()));
    }

    /** Writes the new cluster's Raft storage. */
    @FunctionalInterface
    private interface StorageWriter {
        void write(DataDirectory next, SnapshotOrigin owner) throws StoreStartException, IOException;
    }

    private String bootstrap(
            LastTable offsets,
            String origin,
            String command,
            String reason,
            int initialFormatLevel,
            StorageWriter storage)
            throws StoreStartException, IOException {
        String clusterId = UUID.randomUUID().toString();
        String incarnation = UUID.randomUUID().toString();
        TreeMap<String, BootstrapMember> bootstrapMembers = new TreeMap<>();
        bootstrapMembers.put(settings.nodeId(), new BootstrapMember(incarnation, settings.address()));
        String replaced = replaced(origin);
        long index = Math.max(1, offsets.index()); // a table with no applied entries has index 0

        directory.dropSuccessor();
        try {
            DataDirectory next = directory.successor();
            storage.write(next, new SnapshotOrigin(clusterId, settings.nodeId()));
            TableSummary expected = offsets.table().summary();
            TableSummary found =
                    LastTable.read(next, initialFormatLevel).table().summary();
            if (!found.equals(expected)) {
                throw new IOException("the disk returned different data than was written: wrote " + expected + " to "
                        + next.root() + ", read " + found + ". Nothing was changed.");
            }
            BootstrapRecord bootstrap = new BootstrapRecord(
                    Instant.now(), System.getProperty("user.name", ""), command, index, clusterId, replaced, reason);
            new BootstrapFile(next).write(bootstrap);
            new IdentityFile(next)
                    .write(new StoredIdentity(
                            clusterId, settings.nodeId(), incarnation, bootstrapMembers, replaced, initialFormatLevel));
        } catch (Throwable e) {
            dropUnfinished(e);
            throw e;
        }
        directory.adoptSuccessor();
        return clusterId;
    }

    /** Deletes the staging directory, because it may have filled the disk. */
    private void dropUnfinished(Throwable failure) {
        try {
            directory.dropSuccessor();
        } catch (DirectoryFailedException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * Returns the clusters that the new one replaces: first the offsets' cluster, then the directory's cluster and its
     * predecessors.
     */
    private String replaced(String origin) throws StoreStartException {
        Set<String> clusters = new LinkedHashSet<>(List.of(origin));
        try {
            present().ifPresent(before -> {
                clusters.add(before.clusterId());
                clusters.addAll(Arrays.asList(before.replaced().split(",", -1)));
            });
        } catch (DamagedStorageException e) {
            LOG.warn("cannot determine which cluster {} belonged to", directory.root(), e);
        }
        clusters.remove("");
        return String.join(",", clusters);
    }
}
