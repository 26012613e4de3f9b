package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.cost.CostBenchmark;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import java.io.IOException;
import java.io.PrintWriter;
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

/** {@code scenarios cost}. */
@Command(
        name = "cost",
        mixinStandardHelpOptions = true,
        description = "Measures what the plug-in costs a broker that has 100,000 positions. Needs Linux.")
final class CostCommand implements Callable<Integer> {

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "Pairs of rounds, after two pairs to warm up (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--seconds",
            paramLabel = "T",
            defaultValue = "5",
            description = "Time for sending, and for consuming, in each round. The default is one flush cycle of "
                    + "the broker (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--slaves",
            description = "Give each broker a slave, and also show the CPU time of the plug-in's threads there.")
    private boolean slaves;

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    CostCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        if (rounds < 1 || seconds < 1) {
            throw new ParameterException(
                    Objects.requireNonNull(spec).commandLine(),
                    "--rounds=" + rounds + " --seconds=" + seconds + ", expected at least 1 for each");
        }
        Runner.Result result = new Runner(directory.path(), new Options(1, false), out)
                .run(new CostBenchmark(rounds, Duration.ofSeconds(seconds), slaves));
        return result.verdict() == Runner.Verdict.PASSED ? 0 : 1;
    }
}
