package io.tidemark.core.file;

import java.io.IOException;

/** A file that should hold text is binary, corrupt or too long. The message gives the cause without the file's name. */
public final class NotTextException extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean corrupt;

    NotTextException(String problem, boolean corrupt) {
        super(problem);
        this.corrupt = corrupt;
    }

    /** Returns whether the content looks lost, so that only another copy of the file helps. */
    public boolean isCorrupt() {
        return corrupt;
    }
}
