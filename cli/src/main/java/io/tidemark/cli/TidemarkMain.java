package io.tidemark.cli;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FileFailure;
import io.tidemark.cli.output.PipeOutput;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.NodeStatusBody;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The entry point of {@code scripts/tidemark}. */
public final class TidemarkMain {

    // The script knows whether each stream is a terminal; Java has no way to find out.
    private static final String OUT_PROPERTY = "tidemark.stdout.terminal";
    private static final String ERR_PROPERTY = "tidemark.stderr.terminal";

    private TidemarkMain() {}

    /** Runs one command and exits the process with its exit code. */
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT); // also for the libraries
        // Each of these saves the start-up of something that no command needs: converters for JDBC and times, and a
        // look at all interfaces.
        System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
        System.setProperty("io.netty.machineId", "00:00:00:00:00:00");
        if (arguments.length > 1) {
            prepareInBackground();
        }
        PipeOutput pipe = new PipeOutput(new FileOutputStream(FileDescriptor.out));
        PrintWriter out = new PrintWriter(pipe, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(
                out,
                err,
                Boolean.getBoolean(OUT_PROPERTY),
                Boolean.getBoolean(ERR_PROPERTY),
                System.getenv(),
                pipe::readerExited);
        int exitCode = run(terminal, arguments);
        if (out.checkError() && exitCode == ExitCode.DONE) {
            terminal.say("the command succeeded, but its output could not be written completely. Is the disk full?");
            exitCode = ExitCode.FAILED;
        }
        System.exit(exitCode);
    }

    /** Setting up Netty and Jackson is half of a short command. Another CPU can do it while the arguments are parsed. */
    private static void prepareInBackground() {
        Thread thread = new Thread(
                () -> {
                    TidemarkConnection.prepare();
                    JsonBody.prepare(NodeStatusBody.class);
                },
                "tidemark-prepare");
        thread.setDaemon(true);
        thread.start();
    }

    /** Runs one command and returns its exit code. */
    public static int run(Terminal terminal, String... arguments) {
        CommandLine root = TidemarkCommand.commandLine(terminal, arguments);
        int exitCode = root.execute(arguments);
        ParseResult parsed = root.getParseResult();
        while (parsed != null && parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        try {
            return parsed == null ? exitCode : PlanOptions.finish(parsed.commandSpec(), terminal, exitCode);
        } catch (IOException e) {
            terminal.say(FileFailure.describe(e));
            return ExitCode.FAILED;
        }
    }
}
