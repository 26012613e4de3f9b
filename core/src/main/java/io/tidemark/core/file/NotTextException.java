package io.tidemark.core.file;

import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** A file that should hold text is binary, corrupt or too long. {@link #getReason} has the cause and the remedy. */
public final class NotTextException extends FileSystemException {

    private static final long serialVersionUID = 1L;

    public NotTextException(Path file, String reason) {
        super(file.toString(), null, reason);
    }
}
