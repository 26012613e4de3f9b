package io.tidemark.cli.file;

import java.io.IOException;

/** An input file is rejected as a whole. The message gives the cause and the remedy without the file's name. */
final class UnusableFileException extends IOException {

    private static final long serialVersionUID = 1L;

    UnusableFileException(String problem) {
        super(problem);
    }

    UnusableFileException(String problem, Throwable cause) {
        super(problem, cause);
    }
}
