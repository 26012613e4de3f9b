package io.tidemark.raft.start;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a file operation fails at startup: a missing permission, a full or broken disk, or a held lock. */
public final class DirectoryFailedException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception; {@code attempt} is the verb in the message "cannot ATTEMPT PATH". */
    public DirectoryFailedException(String attempt, Path path, IOException cause) {
        super(
                "cannot " + attempt + " " + path + ": " + cause
                        + ". Check the disk, its free space and the permissions, and that no other process uses it.",
                cause);
    }
}
