package io.tidemark.raft.start;

import java.nio.file.Path;

/** Thrown when a file in the data directory is corrupt. Its content was not used, and nothing was changed. */
public final class DamagedStorageException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    private final String file;
    private final String corruption;

    /**
     * Creates the exception.
     *
     * @param corruption a description of the corruption, with the log index if there is one
     * @param remedy what the operator should do
     */
    public DamagedStorageException(Path file, String corruption, String remedy) {
        super("corrupt storage: file=" + file + ", " + corruption + ". " + remedy);
        this.file = file.toString();
        this.corruption = corruption;
    }

    /** Like {@link #DamagedStorageException(Path, String, String)}, with a cause. */
    public DamagedStorageException(Path file, String corruption, String remedy, Throwable cause) {
        super("corrupt storage: file=" + file + ", " + corruption + ". " + remedy, cause);
        this.file = file.toString();
        this.corruption = corruption;
    }

    /** Returns the corrupt file or directory. */
    public Path file() {
        return Path.of(file);
    }

    /** Returns a description of the corruption. */
    public String corruption() {
        return corruption;
    }
}
