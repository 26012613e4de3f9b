package io.tidemark.testkit.disk;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the programs that create, mount and shut down disks. */
final class DiskCommand {

    private DiskCommand() {}

    /**
     * Runs a program and waits for it.
     *
     * @throws IllegalStateException if it fails, with its output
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

    /** Returns whether a file system can be mounted. It tries on a temporary directory. */
    static boolean canMount(String type, String options, String source) throws IOException {
        Path directory = Files.createTempDirectory("trial-mount");
        try {
            return succeeds("mount", "-t", type, "-o", options, source, directory.toString());
        } finally {
            detach(directory.toString());
            Files.delete(directory);
        }
    }

    /** Unmounts a file system. Returns false if it is busy or not mounted. */
    static boolean unmount(String directory) {
        return succeeds("umount", directory);
    }

    /** Detaches a file system, which the kernel unmounts once it is no longer busy. */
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
