package io.tidemark.bench.micro;

import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** {@code scripts/bench --table}: runs every benchmark in one fork and with fewer sizes, and prints a {@link ScoreTable}. */
public final class ShortSetMain {

    private static final String RESTART_AND_HEAP = "ClusterRestartBenchmark|FootprintBenchmark";
    private static final String CLUSTER_COMMIT = "ClusterCommitBenchmark";
    private static final String COMMAND_CODEC = "CommandCodecBenchmark";

    /** JMH's error is 3.9 standard deviations with five iterations, and 1.5 with ten. */
    private static final int ITERATIONS = 10;

    private static final TimeValue ITERATION = TimeValue.milliseconds(500);
    private static final TimeValue CLUSTER_ITERATION = TimeValue.seconds(2);

    /** The user's options, which override those of the short set. */
    private final Options given;

    private ShortSetMain(Options given) {
        this.given = given;
    }

    /** Takes JMH's options. Exits with code 2 after a usage error. */
    public static void main(String[] arguments) throws IOException, RunnerException {
        try {
            CommandLineOptions given = new CommandLineOptions(arguments);
            if (!given.getIncludes().isEmpty()
                    || !given.getExcludes().isEmpty()
                    || given.shouldHelp()
                    || given.shouldList()) {
                throw new CommandLineOptionException(
                        "--table runs all benchmarks; omit it to use a pattern, -e, -h or -l");
            }
            List<RunResult> results = new ShortSetMain(given).run();
            System.out.printf("%nCommit %s. %s.%n", Machine.commit(), Machine.description());
            System.out.printf("A cell has the mean of the iterations, and its error at 99.9 %% confidence.%n%n");
            ScoreTable.of(results).markdown().forEach(System.out::println);
        } catch (CommandLineOptionException e) {
            System.err.println("bench: " + e.getMessage());
            System.exit(2);
        }
    }

    private List<RunResult> run() throws RunnerException {
        List<ChainedOptionsBuilder> parts = List.of(
                options(ITERATION)
                        .exclude(RESTART_AND_HEAP)
                        .exclude(CLUSTER_COMMIT)
                        .exclude(COMMAND_CODEC),
                options(ITERATION).include(COMMAND_CODEC).param("positions", positionsOr("64")),
                options(ITERATION).include(RESTART_AND_HEAP).param("positions", positionsOr("1000000")),
                options(CLUSTER_ITERATION).include(CLUSTER_COMMIT));
        List<RunResult> results = new ArrayList<>();
        for (ChainedOptionsBuilder part : parts) {
            results.addAll(new Runner(part.build()).run());
        }
        return results;
    }

    private ChainedOptionsBuilder options(TimeValue iteration) {
        return new OptionsBuilder()
                .parent(given)
                .forks(given.getForkCount().orElse(1))
                .measurementIterations(given.getMeasurementIterations().orElse(ITERATIONS))
                .measurementTime(given.getMeasurementTime().orElse(iteration))
                .shouldFailOnError(given.shouldFailOnError().orElse(true));
    }

    private String[] positionsOr(String fallback) {
        return given.getParameter("positions").orElse(List.of(fallback)).toArray(String[]::new);
    }
}
