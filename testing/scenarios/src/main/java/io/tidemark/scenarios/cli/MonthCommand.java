package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.month.Change;
import io.tidemark.scenarios.month.OrdinaryMonth;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scenarios month}. */
@Command(
        name = "month",
        mixinStandardHelpOptions = true,
        description =
                "Runs an ordinary month, in which an operator changes offsets. Fails unless each group gets exactly its messages.")
final class MonthCommand implements Callable<Integer> {

    private final PrintWriter out;

    @Option(names = "--seed", paramLabel = "N", description = "Determines the site and the steps (default: random).")
    private long seed = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

    @Option(names = "--days", paramLabel = "N", description = "The number of days (default: ${DEFAULT-VALUE}).")
    private int days = OrdinaryMonth.DAYS;

    @Option(
            names = "--rocketmq",
            paramLabel = "VERSION",
            converter = ReleaseConverter.class,
            description = "RocketMQ's release, such as 4.9 or 5.5.0 (default: the newest).")
    private Distribution release = Distribution.V5_5_1;

    @Option(
            names = "--only",
            paramLabel = "KIND",
            split = ",",
            description = "Draws only these of ${COMPLETION-CANDIDATES}.")
    private List<Change> only = new ArrayList<>();

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    MonthCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        Runner runner = new Runner(directory.path(), new Options(1, false), out);
        int failed =
                runner.run(new OrdinaryMonth(release, seed, days, only.isEmpty() ? List.of(Change.values()) : only))
                                        .verdict()
                                == Runner.Verdict.PASSED
                        ? 0
                        : 1;
        out.printf("scenarios: %d passed, %d failed, 0 skipped%n", 1 - failed, failed);
        return failed;
    }
}
