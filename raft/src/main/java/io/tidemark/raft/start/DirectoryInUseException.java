package io.tidemark.raft.start;

import java.nio.file.Path;

/** Thrown when another process has locked the data directory, or the log directory belongs to another node. */
public final class DirectoryInUseException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    public DirectoryInUseException(Path lockFile) {
        super("data directory in use: another process holds the lock lockFile=" + lockFile
                + ". Stop that process, or give this node its own directory.");
    }

    /**
     * Reports that the log directory belongs to another node, whether or not that node is running.
     *
     * @param link the symbolic link that identifies the owner
     * @param owner the owner's data directory
     */
    public DirectoryInUseException(Path link, Path owner) {
        super("log directory in use: link=" + link + " shows that it belongs to storePathRootDir=" + owner
                + ". Give this node its own logPath. If this node's data was moved from that directory,"
                + " delete the link.");
    }
}
