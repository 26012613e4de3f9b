package io.tidemark.table.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Signals that an offset file is corrupt, in a foreign format or too new, and that nothing was loaded from it. The
 * message gives the file, the problem and the remedy.
 */
public final class SnapshotFormatException extends IOException {

    private static final long serialVersionUID = 1L;

    private final String file;
    private final String problem;
    private final boolean failsChecksum;

    SnapshotFormatException(Path file, String problem, String advice) {
        this(file, problem, advice, null);
    }

    SnapshotFormatException(Path file, String problem, String advice, @Nullable Throwable cause) {
        this(file, problem, advice, cause, false);
    }

    private SnapshotFormatException(
            Path file, String problem, String advice, @Nullable Throwable cause, boolean failsChecksum) {
        super("file=" + file + ": " + problem + "; " + advice, cause);
        this.file = file.toString();
        this.problem = problem;
        this.failsChecksum = failsChecksum;
    }

    static SnapshotFormatException ofChecksum(Path file, String problem, String advice) {
        return new SnapshotFormatException(file, problem, advice, null, true);
    }

    /** Returns whether the file's checksum is missing or wrong, as it is after an edit. */
    public boolean failsChecksum() {
        return failsChecksum;
    }

    /** Returns the rejected file. */
    public Path file() {
        return Path.of(file);
    }

    /** Returns the problem, with line and column if known, but without the advice for a node. */
    public String problem() {
        return problem;
    }
}
