package io.tidemark.cli;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code tidemark completion}. Generates the script from the command definitions, so it cannot be out of date. */
@Command(
        name = "completion",
        description = "Prints a bash completion script for the commands and options.",
        footerHeading = "%nExample:%n",
        footer = "  source <(tidemark completion)")
final class CompletionCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    CompletionCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        terminal.out().print(AutoComplete.bash(spec.root().name(), spec.root().commandLine()));
        terminal.out().flush();
        return ExitCode.DONE;
    }
}
