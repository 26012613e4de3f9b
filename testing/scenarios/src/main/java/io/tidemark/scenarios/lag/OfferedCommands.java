package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.playground.ShellSetup;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Runs the commands that Tidemark offers, as printed, in a shell like an operator's. */
public final class OfferedCommands {
    private static final Pattern COMMAND = Pattern.compile("(?m)(?:^ *|: )((?:tidemark|sh bin/mqadmin) .*)");

    private final OperatorTools tools;
    private final String setup;

    /** @param release that of {@code mqadmin} */
    public OfferedCommands(Stage stage, Distribution release) throws IOException {
        this.tools = new OperatorTools(stage);
        this.setup = ShellSetup.write(stage, release);
    }

    /** Runs all commands in a text, requires each to succeed, and returns them. */
    public List<String> runAll(String printed) throws IOException, InterruptedException {
        List<String> commands =
                COMMAND.matcher(printed).results().map(match -> match.group(1)).toList();
        for (String command : commands) {
            String output = tools.shell(setup + " && " + command + " 2>&1", 0).out();
            // mqadmin exits with code 0 even if it fails.
            requireEqual(command + " has failed with " + output, output.contains("SubCommandException"), false);
        }
        return commands;
    }
}
