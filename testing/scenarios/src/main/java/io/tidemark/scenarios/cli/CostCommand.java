package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.cost.CostBenchmark;
import io.tidemark.scenarios.cost.ExampleBenchmark;
import io.tidemark.scenarios.cost.FixedRateBenchmark;
import io.tidemark.scenarios.cost.FullDledgerFile;
import io.tidemark.scenarios.cost.ModerateRateBenchmark;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code scenarios cost}. */
@Command(
        name = "cost",
        mixinStandardHelpOptions = true,
        description =
                "Measures what the plug-in costs a broker: the throughput of RocketMQ's own benchmark, disk writes and send latency at a moderate rate in three "
                        + "deployments, and CPU time per message and throughput at full load with 100,000 positions. Needs Linux.")
final class CostCommand implements Callable<Integer> {

    private static final String PARTS =
            "example, example-controller, single, slave, controller, fixed-rate, full-load or dledger-file";

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "PART", description = PARTS + " (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--moderate-seconds",
            paramLabel = "T",
            defaultValue = "40",
            description =
                    "Time for which each deployment is measured at the moderate rate (default: ${DEFAULT-VALUE}).")
    private int moderateSeconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description =
                    "Rounds at the fixed rate, and pairs of rounds at full load, after the warm-up (default: ${DEFAULT-VALUE}).")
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
            description =
                    "At full load, give each broker a slave, and also show the CPU time of the plug-in's threads there.")
    private boolean slaves;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Messages per second and broker at the fixed rate (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    CostCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        if (rate < 1 || rounds < 1 || seconds < 1 || moderateSeconds < 1) {
            throw usageError("--rate=" + rate + " --rounds=" + rounds + " --seconds=" + seconds + " --moderate-seconds="
                    + moderateSeconds + ", expected at least 1 for each");
        }
        List<Scenario> parts =
                names.isEmpty() ? parts() : names.stream().map(this::part).toList();
        out.printf("commit %s, %s%n", Machine.commit(), Machine.description());
        Runner runner = new Runner(directory.path(), new Options(1, false), out);
        boolean passed = true;
        for (Scenario part : parts) {
            passed &= runner.run(part).verdict() != Runner.Verdict.FAILED;
        }
        return passed ? 0 : 1;
    }

    private List<Scenario> parts() {
        List<Scenario> parts = new ArrayList<>();
        parts.add(new ExampleBenchmark(false, rounds, Duration.ofSeconds(seconds)));
        parts.add(new ExampleBenchmark(true, rounds, Duration.ofSeconds(seconds)));
        for (ModerateRateBenchmark.Deployment deployment : ModerateRateBenchmark.Deployment.values()) {
            parts.add(new ModerateRateBenchmark(deployment, Duration.ofSeconds(moderateSeconds)));
        }
        parts.add(new FixedRateBenchmark(rounds, rate));
        parts.add(new CostBenchmark(rounds, Duration.ofSeconds(seconds), slaves));
        parts.add(new FullDledgerFile());
        return parts;
    }

    private Scenario part(String name) {
        return parts().stream()
                .filter(part -> part.name().equals(name))
                .findAny()
                .orElseThrow(() -> usageError("there is no part " + name + "; expected " + PARTS));
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
