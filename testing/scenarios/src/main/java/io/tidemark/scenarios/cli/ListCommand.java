package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.catalog.ScenarioCatalog;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code scenarios list}. */
@Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the scenarios.")
final class ListCommand implements Runnable {

    private final PrintWriter out;

    ListCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void run() {
        ScenarioCatalog.all().forEach(scenario -> out.printf("%-18s %s%n", scenario.name(), scenario.description()));
    }
}
