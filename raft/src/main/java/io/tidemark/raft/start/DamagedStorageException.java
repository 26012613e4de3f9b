package io.tidemark.raft.start;

import java.nio.file.Path;

/** Thrown when a file in the data directory is corrupt. Its content was not used, and nothing was changed. */
public final class DamagedStorageException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    private final String file;
    private final String damage;

    /**
     * Creates the exception.
     *
     * @param damage a description of the corruption, with the log index if there is one
     * @param remedy what the operator should do
     */
    public DamagedStorageException(Path file, String damage, String remedy) {
        super("corrupt storage: file=" + file + ", " + damage + ". " + remedy);
        this.file = file.toString();
        this.damage = damage;
    }

    /** Like {@link #DamagedStorageException(Path, String, String)}, with a cause. */
    public DamagedStorageException(Path file, String damage, String remedy, Throwable cause) {
        super("corrupt storage: file=" + file + ", " + damage + ". " + remedy, cause);
        this.file = file.toString();
        this.damage = damage;
    }

    /** Returns the corrupt file or directory. */
    public Path file() {
        return Path.of(file);
    }

    /** Returns a description of the corruption. */
    public String damage() {
        return damage;
    }
}
