package io.tidemark.core.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/** Checks that a file containing secrets is readable only by its owner and, optionally, its group. */
public final class SecretFile {

    private SecretFile() {}

    /**
     * Returns a warning with the remedy if the file is world-readable. Returns empty if it is not, or if its mode is
     * unknown.
     */
    public static Optional<String> exposure(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)
                    ? Optional.of(file + ": THIS FILE CONTAINS SECRETS AND IS WORLD-READABLE; chmod 600 it (if "
                            + "another user needs it, such as the node's, chown it to that user "
                            + "first)")
                    : Optional.empty();
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty(); // missing file (reported when read), or no POSIX permissions
        }
    }
}
