package io.tidemark.raft.storage;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a file exists but is corrupt. */
public final class DamagedFileException extends IOException {

    private static final long serialVersionUID = 1L;

    private final String damage;

    DamagedFileException(Path file, String damage) {
        super("file=" + file + " is corrupt: " + damage);
        this.damage = damage;
    }

    /** Returns a description of the corruption. */
    public String damage() {
        return damage;
    }
}
