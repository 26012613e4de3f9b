package io.tidemark.scenarios.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.awaitility.Awaitility;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of {@code scripts/dev/scenarios}. */
@Command(
        name = "scenarios",
        description = "Compares real RocketMQ brokers with and without the broker plug-in.",
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:nothing failed", "1:a check failed or could not be run", "2:usage error"})
public final class ScenariosMain {

    private ScenariosMain() {}

    /** Runs one command and exits with its code. */
    public static void main(String[] arguments) {
        // Several threads wait at once, and one must not take another's exception for its own.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        System.exit(commandLine(new PrintWriter(System.out, true, StandardCharsets.UTF_8))
                .execute(arguments));
    }

    static CommandLine commandLine(PrintWriter out) {
        return new CommandLine(new ScenariosMain())
                .addSubcommand(new ListCommand(out))
                .addSubcommand(new RunCommand(out))
                .addSubcommand(new ChaosCommand(out))
                .addSubcommand(new MonthCommand(out))
                .addSubcommand(new DemoCommand(out))
                .addSubcommand(new PlaygroundCommand(out))
                .addSubcommand(new DuplicatesCommand(out))
                .addSubcommand(new CostCommand(out))
                .addSubcommand(new SoakCommand(out))
                .setOut(out);
    }
}
