package io.tidemark.raft.storage;

import io.tidemark.core.file.FileModes;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.DirectoryInUseException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The layout of a node's files.
 *
 * <pre>
 * root/                        storePathRootDir
 *   lock                       held while a process uses the directory
 *   incarnation                this directory's random id; deleted once the identity contains it
 *   identity                   its cluster and node; a first start writes this file last
 *   address                    the Raft address at which it was last a member, if the identity does not have it
 *   founding                   the record of a restore or recovery; deleted once it is reported
 *   successor/                 staged storage that will replace this one, see {@link #successor}
 *   config/consumerOffset.json the published snapshot, and .bak, the previous one
 *   history/                   the history store; derived data, which the node can rebuild
 *   history.import             exported history; deleted once it is imported
 *   misdated                   the periods whose changes a wrong clock has misdated, if there are any
 *   broker-name                the setting brokerName with which the node last served, once it has had one
 *   gain.json                  a week's figures for the report on the brokers
 *   raft/meta/raft-meta        term and vote
 *   raft/meta/log-end          how far the log was fsynced
 *   raft/snapshot/             JRaft's snapshots
 * logPath/                     raft/ unless it is set
 *   owner                      a link to the root that owns this log, if logPath is set
 *   successor/                 the successor's log, if logPath is set
 *   log/                       the log; below logPath, so that it can be renamed when logPath is a disk of its own
 * </pre>
 *
 * @param root storePathRootDir
 * @param logPath the parent of the log's directory
 */
public record DataDirectory(Path root, Path logPath) {

    /** The name of the table's file, both in a snapshot and where it is published. */
    static final String OFFSETS_FILE = "consumerOffset.json";

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    private static final String SUCCESSOR = "successor";

    public DataDirectory {
        root = root.toAbsolutePath().normalize();
        logPath = logPath.toAbsolutePath().normalize();
    }

    /** Returns a data directory with the log in its default location. */
    public static DataDirectory at(Path root) {
        return new DataDirectory(root, root.resolve("raft"));
    }

    /** The directory of the Raft log. */
    public Path log() {
        return logPath.resolve("log");
    }

    public Path lockFile() {
        return root.resolve("lock");
    }

    public Path incarnationFile() {
        return root.resolve("incarnation");
    }

    public Path identityFile() {
        return root.resolve("identity");
    }

    public Path addressFile() {
        return root.resolve("address");
    }

    public Path bootstrapFile() {
        return root.resolve("founding");
    }

    public Path history() {
        return root.resolve("history");
    }

    public Path historyImportFile() {
        return root.resolve("history.import");
    }

    public Path misdatedFile() {
        return root.resolve("misdated");
    }

    public Path raft() {
        return root.resolve("raft");
    }

    /** The directory of {@link #raftMetaFile} and {@link #logEndFile}; JRaft's {@code raftMetaUri}. */
    public Path meta() {
        return raft().resolve("meta");
    }

    public Path raftMetaFile() {
        return meta().resolve("raft-meta");
    }

    public Path logEndFile() {
        return meta().resolve("log-end");
    }

    /** JRaft's {@code snapshotUri}. */
    public Path snapshots() {
        return raft().resolve("snapshot");
    }

    public Path snapshotBallastFile() {
        return snapshots().resolve("ballast");
    }

    /** Returns the path at which the newest snapshot is published. */
    public Path publishedFile() {
        return root.resolve("config").resolve(OFFSETS_FILE);
    }

    /** Returns the log's current size on disk. */
    public long logBytes() {
        return DiskSpace.usedBytes(log());
    }

    /**
     * Permanently marks a separate logPath as owned by this root. A lock is not enough: while the owner is stopped,
     * another node with the same logPath would treat the log as its own leftover and move it aside.
     */
    void claimLog() throws DirectoryInUseException, DirectoryFailedException {
        if (logIsInside()) {
            return;
        }
        Path link = ownerLink();
        try {
            if (!Files.isSymbolicLink(link)) {
                DurableFiles.createDirectories(logPath);
                Files.createSymbolicLink(link, root); // fails if another node created the link first
                DurableFiles.syncDirectory(logPath);
            }
        } catch (IOException e) {
            throw new DirectoryFailedException("create or read", link, e);
        }
        requireOwnLog();
    }

    /** Fails if another root has claimed the logPath. Changes nothing. */
    public void requireOwnLog() throws DirectoryInUseException, DirectoryFailedException {
        Path link = ownerLink();
        try {
            Path owner = logIsInside() || !Files.isSymbolicLink(link) ? root : Files.readSymbolicLink(link);
            if (!owner.equals(root)) {
                throw new DirectoryInUseException(link, owner);
            }
        } catch (IOException e) {
            throw new DirectoryFailedException("create or read", link, e);
        }
    }

    /** Fails if this user cannot enter a directory of the Raft storage. Its files would otherwise look as if they were lost. */
    public void requireAccess() throws DirectoryFailedException {
        for (Path directory : List.of(root, raft(), meta(), snapshots(), logPath, log())) {
            if (Files.isDirectory(directory) && !Files.isExecutable(directory)) {
                throw new DirectoryFailedException("read", directory, new AccessDeniedException(directory.toString()));
            }
        }
    }

    /**
     * Closes the data to users other than its owner and group. The start script's umask covers only new files, and not
     * those that were copied here or written under another umask. The two directories themselves stay as they are,
     * because they can hold the files of others.
     */
    void closeToOthers() {
        closeToOthers(root, "{config,gain.json,history,history.import,raft,raft.lost-*,successor}");
        if (!logIsInside()) {
            closeToOthers(logPath, "{log,log.lost-*,successor}");
        }
    }

    private static void closeToOthers(Path parent, String glob) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, glob)) {
            for (Path entry : entries) {
                try {
                    FileModes.closeToOthers(entry);
                } catch (IOException e) {
                    // A mounted volume can belong to root, and the node must still start on it.
                    LOG.warn("cannot close {} to other users: {}. As its owner, run: chmod o= {}", entry, e, entry);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot list {} to close the node's data to other users: {}", parent, e.toString());
        }
    }

    private Path ownerLink() {
        return logPath.resolve("owner");
    }

    /** Creates the directories that JRaft expects to exist. */
    void create() throws IOException {
        DurableFiles.createDirectories(meta());
        DurableFiles.createDirectories(snapshots());
        DurableFiles.createDirectories(log());
    }

    /**
     * Renames all Raft state with the suffix {@code .lost-N}, so that the node can start empty without deleting it. The
     * identity file is renamed first. The published file stays.
     */
    public void moveRaftAside() throws DirectoryFailedException {
        try {
            int number = 1;
            while (Files.exists(lost(raft(), number))
                    || Files.exists(lost(log(), number))
                    || Files.exists(lost(identityFile(), number))) {
                number++;
            }
            Files.deleteIfExists(incarnationFile());
            if (Files.exists(identityFile())) {
                Files.move(identityFile(), lost(identityFile(), number));
            }
            DurableFiles.syncDirectory(root);
            if (!log().startsWith(raft()) && Files.exists(log())) {
                Files.move(log(), lost(log(), number));
                DurableFiles.syncDirectory(logPath);
            }
            if (Files.exists(raft())) {
                Files.move(raft(), lost(raft(), number));
                DurableFiles.syncDirectory(root);
            }
        } catch (IOException e) {
            throw new DirectoryFailedException("move aside", raft(), e);
        }
    }

    /**
     * Returns a staging directory, on the same disks, for storage that will replace this directory's. Its identity file
     * is written last and marks it as complete, ready for {@link #adoptSuccessor}.
     */
    public DataDirectory successor() {
        Path next = root.resolve(SUCCESSOR);
        return new DataDirectory(
                next, logIsInside() ? next.resolve(root.relativize(logPath)) : logPath.resolve(SUCCESSOR));
    }

    /** Whether a complete successor exists that has not been fully moved into place. */
    public boolean hasSuccessor() {
        return Files.exists(successor().identityFile());
    }

    /**
     * Moves the current state aside and the successor into its place. Resumes an interrupted move. Deletes an
     * incomplete successor.
     */
    public void adoptSuccessor() throws DirectoryFailedException {
        if (!hasSuccessor()) {
            dropSuccessor();
            return;
        }
        DataDirectory next = successor();
        if (Files.exists(next.log())) {
            // No part of the successor has been moved yet.
            moveRaftAside();
        }
        try {
            if (!logIsInside()) {
                DurableFiles.moveIfThere(next.log(), log());
            }
            DurableFiles.moveIfThere(next.raft(), raft());
            DurableFiles.moveIfThere(next.bootstrapFile(), bootstrapFile());
            DurableFiles.moveIfThere(next.identityFile(), identityFile());
        } catch (IOException e) {
            throw new DirectoryFailedException("move into place", next.root(), e);
        }
        dropSuccessor();
    }

    /** Deletes an incomplete successor, or the empty directories of one that has been moved. */
    public void dropSuccessor() throws DirectoryFailedException {
        DataDirectory next = successor();
        try {
            // Delete the identity first. Otherwise a partly deleted successor would look like a partly moved one.
            if (Files.deleteIfExists(next.identityFile())) {
                DurableFiles.syncDirectory(next.root());
            }
            DurableFiles.deleteTree(next.root());
            if (!logIsInside()) {
                DurableFiles.deleteTree(next.logPath());
            }
        } catch (IOException e) {
            throw new DirectoryFailedException("delete", next.root(), e);
        }
    }

    private boolean logIsInside() {
        return logPath.startsWith(raft());
    }

    private static Path lost(Path path, int number) {
        return path.resolveSibling(path.getFileName() + ".lost-" + number);
    }
}
