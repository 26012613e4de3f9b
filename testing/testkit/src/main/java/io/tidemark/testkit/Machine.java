package io.tidemark.testkit;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Describes the source tree and the machine, on which a run's results depend. */
public final class Machine {

    private static final String UNKNOWN = "unknown";

    private Machine() {}

    /** Returns the source tree's root. The scripts set it as a property; a test runs in its module, somewhere below the root. */
    public static Path tree() {
        String stated = System.getProperty("tidemark.tree");
        if (stated != null) {
            return Path.of(stated).toAbsolutePath();
        }
        Path here = Path.of("").toAbsolutePath();
        for (Path directory = here; directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve("releases.txt"))) {
                return directory;
            }
        }
        return here;
    }

    /** Returns the tree's commit, with a plus sign if files differ from it. */
    public static String commit() {
        String commit = said("git", "-C", tree().toString(), "describe", "--always", "--dirty=+");
        return commit.isEmpty() ? UNKNOWN : commit;
    }

    /** Describes the machine in one line. */
    public static String description() throws IOException {
        Path memory = Path.of("/proc/meminfo");
        long kibibytes = Files.exists(memory)
                ? Files.readAllLines(memory).stream()
                        .filter(line -> line.startsWith("MemTotal:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .findFirst()
                        .orElse(0)
                : 0;
        return String.format(
                Locale.ROOT,
                "%d processors, %.0f GiB, %s %s, Java %s",
                Runtime.getRuntime().availableProcessors(),
                kibibytes / (1024.0 * 1024),
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                System.getProperty("java.version"));
    }

    private static String said(String... command) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
            EndedProgram program = EndedProgram.of(builder, "");
            return program.isGood() ? program.said() : "";
        } catch (UncheckedIOException e) {
            return ""; // no git here: a tree from an archive
        }
    }
}
