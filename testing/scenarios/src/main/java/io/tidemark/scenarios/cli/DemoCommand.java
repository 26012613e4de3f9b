package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.catalog.Demonstration;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code scenarios demo}. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description =
                "Shows a failover of stock brokers and of brokers with the plug-in, as scripts/quickstart --rocketmq does.")
final class DemoCommand implements Callable<Integer> {

    private final PrintWriter out;

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    DemoCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        Demonstration demonstration = new Demonstration();
        Runner.Result result = new Runner(directory.path(), new Options(1, false), out).run(demonstration);
        if (!demonstration.table().isEmpty()) {
            out.println();
            demonstration.table().lines().forEach(out::println);
        }
        return result.verdict() == Runner.Verdict.PASSED ? 0 : 1;
    }
}
