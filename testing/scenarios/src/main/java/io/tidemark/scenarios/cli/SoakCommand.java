package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import io.tidemark.scenarios.soak.Soak;
import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scenarios soak}. */
@Command(
        name = "soak",
        mixinStandardHelpOptions = true,
        description =
                "Runs three nodes, a broker pair and a stock pair while topics and groups come and go, and records their memory, threads, open files and disk use. Needs Linux.")
final class SoakCommand implements Callable<Integer> {

    private final PrintWriter out;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "120",
            description = "The run's length (default: ${DEFAULT-VALUE}).")
    private int minutes;

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    SoakCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        out.printf("commit %s, %s%n", Machine.commit(), Machine.description());
        Runner runner = new Runner(directory.path(), new Options(1, false), out);
        return runner.run(new Soak(Duration.ofMinutes(minutes))).verdict() == Runner.Verdict.PASSED ? 0 : 1;
    }
}
