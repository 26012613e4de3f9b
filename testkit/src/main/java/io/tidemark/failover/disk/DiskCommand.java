package io.tidemark.failover.disk;

import io.tidemark.failover.cluster.EndedProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The programs that make, mount and cut off disks. */
final class DiskCommand {

    private DiskCommand() {}

    /**
     * Runs a program to its end.
     *
     * @throws IllegalStateException when it fails, with what it said
     */
    static void run(String... words) {
        run(List.of(words));
    }

    /** As {@link #run(String...)}. */
    static void run(List<String> words) {
        EndedProgram program = EndedProgram.of(words);
        if (!program.isGood()) {
            throw new IllegalStateException(String.join(" ", words) + ": " + program.said());
        }
    }

    /** Whether this can be mounted: tried on a directory of its own, of which nothing is left. */
    static boolean canMount(String type, String options, String source) throws IOException {
        Path directory = Files.createTempDirectory("trial-mount");
        try {
            return succeeds("mount", "-t", type, "-o", options, source, directory.toString());
        } finally {
            detach(directory.toString());
            Files.delete(directory);
        }
    }

    /** Unmounts a file system; returns false when somebody still uses it, or it is not mounted. */
    static boolean unmount(String directory) {
        return succeeds("umount", directory);
    }

    /** Takes a file system out of sight, which is unmounted once nobody uses it any more. */
    static void detach(String directory) {
        boolean unused = succeeds("umount", "-l", directory);
    }

    private static boolean succeeds(String... words) {
        try {
            run(words);
            return true;
        } catch (IllegalStateException | UncheckedIOException e) {
            return false; // the caller decides what that means
        }
    }
}
