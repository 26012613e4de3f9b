package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.duplicates.DuplicateCount;
import io.tidemark.scenarios.duplicates.DuplicatesTable;
import io.tidemark.scenarios.duplicates.Failure;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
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

/** {@code scenarios duplicates}. */
@Command(
        name = "duplicates",
        mixinStandardHelpOptions = true,
        description = "Measures the messages consumed twice after a failure of a stock broker, of one that writes its "
                + "offsets every 100 ms, and of one with the plug-in. Each kill takes about a minute on each broker.")
final class DuplicatesCommand implements Callable<Integer> {

    private static final String FAILURES = "controller, all-ack, delayed, slave, restart, power-cut, partition, "
            + "surviving-push, surviving-pop or surviving-delayed";

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "FAILURE", description = FAILURES + " (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of kills per failure (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "200",
            description = "Messages per second. Lower it until all brokers keep up (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--no-tuned", description = "Leave out the broker that writes its offsets every 100 ms.")
    private boolean withoutTuned;

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    DuplicatesCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        if (kills < 1) {
            throw usageError("--kills=" + kills + ", expected at least 1");
        }
        if (rate < 1) {
            throw usageError("--rate=" + rate + ", expected at least 1");
        }
        List<Failure> failures = names.isEmpty()
                ? List.of(Failure.values())
                : names.stream().map(this::failure).toList();
        List<BrokerKind> kinds = withoutTuned ? List.of(BrokerKind.STOCK, BrokerKind.PLUGIN) : BrokerKind.COMPARED;
        out.printf("commit %s, %s%n", Machine.commit(), Machine.description());
        Runner runner = new Runner(directory.path(), new Options(kills, false), out);
        DuplicatesTable table = new DuplicatesTable();
        boolean passed = true;
        for (Failure failure : failures) {
            passed &=
                    runner.run(new DuplicateCount(failure, kinds, rate, table)).verdict() == Runner.Verdict.PASSED;
        }
        if (!table.isEmpty()) {
            out.println();
            table.lines().forEach(out::println);
        }
        return passed ? 0 : 1;
    }

    private Failure failure(String name) {
        return Arrays.stream(Failure.values())
                .filter(failure -> failure.argument().equals(name))
                .findAny()
                .orElseThrow(() -> usageError("there is no failure " + name + "; expected " + FAILURES));
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
