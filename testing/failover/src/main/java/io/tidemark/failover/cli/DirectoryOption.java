package io.tidemark.failover.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The directory for a run's results. It also holds the nodes' files during the run, and after a failure. */
final class DirectoryOption {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = "failover-run",
            description = "Directory for the results and the files of failed rounds (default: ./${DEFAULT-VALUE}).")
    private Path directory = Path.of("");

    Path path() {
        return directory.toAbsolutePath();
    }
}
