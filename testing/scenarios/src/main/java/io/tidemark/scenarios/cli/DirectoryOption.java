package io.tidemark.scenarios.cli;

import io.tidemark.testkit.Machine;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The directory for the files of a run's processes. */
final class DirectoryOption {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Each scenario replaces the subdirectory with its name here, and keeps it only after a "
                    + "failure (default: target/scenarios in the source tree).")
    private Path directory = Machine.tree().resolve("target/scenarios");

    Path path() {
        return directory.toAbsolutePath();
    }
}
