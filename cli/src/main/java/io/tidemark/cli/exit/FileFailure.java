package io.tidemark.cli.exit;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes file errors for users. The message of a file system exception is often only the file's name. */
public final class FileFailure {

    private FileFailure() {}

    /** Returns a one-line description that includes the file's name. */
    public static String describe(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "there is no file " + failure.getMessage();
        } else if (failure instanceof AccessDeniedException) {
            return "no permission for " + failure.getMessage();
        } else if (failure instanceof FileSystemException) {
            return "cannot use file: " + failure.getMessage();
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
