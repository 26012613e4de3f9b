package io.tidemark.core.tls;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Signals an unusable certificate file or key file. */
public final class PemException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String problem;

    /** @param problem what is wrong with the file and what to do, without its name */
    public PemException(Path file, String problem, @Nullable Throwable cause) {
        super(file + ": " + problem, cause);
        this.problem = problem;
    }

    public String problem() {
        return problem;
    }
}
