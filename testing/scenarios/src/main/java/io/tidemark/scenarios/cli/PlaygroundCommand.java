package io.tidemark.scenarios.cli;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.tidemark.scenarios.playground.Playground;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code scenarios playground}. */
@Command(
        name = "playground",
        mixinStandardHelpOptions = true,
        description = "Keeps three nodes, two brokers with the plug-in and a few groups running, as scripts/quickstart "
                + "--playground does.")
final class PlaygroundCommand implements Callable<Integer> {

    /** The stuck consumer holds all waiting messages in memory, and stops pulling after about three hours. */
    private static final int MINUTES_MAX = 180;

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "60",
            description = "Ends everything after this time, 1 to " + MINUTES_MAX + " (default: ${DEFAULT-VALUE}).")
    private int minutes;

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    PlaygroundCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        if (minutes < 1 || minutes > MINUTES_MAX) {
            throw new ParameterException(
                    Objects.requireNonNull(spec).commandLine(),
                    "--minutes=" + minutes + ", expected 1 to " + MINUTES_MAX);
        }
        // The runner begins by deleting the directory, which must not be that of a running playground.
        Path lockFile = Files.createDirectories(directory.path()).resolve("playground.lock");
        try (FileChannel lock = FileChannel.open(lockFile, CREATE, WRITE)) {
            if (lock.tryLock() == null) {
                out.println("A playground is already running in " + directory.path()
                        + ". End it with Ctrl-C in its terminal, or use scripts/dev/scenarios playground --dir DIR.");
                return 1;
            }
            Runner runner = new Runner(directory.path(), new Options(1, false), out);
            Runner.Result result = runner.run(new Playground(Duration.ofMinutes(minutes), out));
            return result.verdict() == Runner.Verdict.PASSED ? 0 : 1;
        }
    }
}
