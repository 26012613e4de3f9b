package io.tidemark.failover.cli;

import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

/** The top-level command {@code failover}. */
@Command(
        name = "failover",
        description = "Injects faults into a cluster of real nodes under load, and checks the client history.",
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:nothing failed", "1:a check failed or could not be run", "2:usage error"})
final class FailoverCommand {

    static CommandLine commandLine(PrintWriter out) {
        return new CommandLine(new FailoverCommand())
                .addSubcommand(new ListCommand(out))
                .addSubcommand(new RunCommand(out))
                .addSubcommand(new BugsCommand(out))
                .addSubcommand(new EtcdCommand(out))
                .addSubcommand(new ReportCommand(out))
                .setOut(out)
                .setExecutionExceptionHandler(FailoverCommand::tell);
    }

    /** Reports a missing or unreadable file as an error. Any other exception is a bug, and gets a stack trace. */
    private static int tell(Exception failure, CommandLine command, ParseResult parsed) throws Exception {
        if (failure instanceof IOException) {
            command.getErr().println("failover: " + failure);
            return CommandLine.ExitCode.SOFTWARE;
        }
        throw failure;
    }
}
