package io.tidemark.raft.storage;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a file exists but is corrupt. */
public final class CorruptFileException extends IOException {

    private static final long serialVersionUID = 1L;

    private final String corruption;

    CorruptFileException(Path file, String corruption) {
        super("file=" + file + " is corrupt: " + corruption);
        this.corruption = corruption;
    }

    /** Returns a description of the corruption. */
    public String corruption() {
        return corruption;
    }
}
