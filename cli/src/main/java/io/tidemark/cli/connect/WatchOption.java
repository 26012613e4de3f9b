package io.tidemark.cli.connect;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BusyException;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Option;

/** The option that repeats a command's output until it is interrupted. */
public final class WatchOption {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Moves the cursor to the top, and erases the screen. */
    private static final String CLEAR = "\u001b[H\u001b[2J";

    @Option(names = "--watch", description = "Show the result again every 2 s, until Ctrl-C.")
    private boolean watch;

    /** Reads something, and returns the action that prints it. */
    public interface Look {
        Print read() throws TidemarkException, InterruptedException;
    }

    /** Prints a result, and returns the exit code. */
    public interface Print {
        int print() throws IOException, CommandFailedException;
    }

    /** Shows a result once, or with {@code --watch} until the output's reader exits. A watch outlasts an outage. */
    public int show(Terminal terminal, Look look)
            throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        if (!watch) {
            return look.read().print();
        }
        while (!terminal.readerExited().getAsBoolean()) {
            try {
                Print result = look.read();
                terminal.out().print(terminal.outIsTerminal() ? CLEAR : "");
                terminal.out().flush();
                int unused = result.print();
            } catch (UnavailableException | BusyException | CommandFailedException e) {
                terminal.say(Instant.now().truncatedTo(ChronoUnit.SECONDS) + ": " + e.getMessage());
            }
            terminal.out().flush();
            Thread.sleep(INTERVAL.toMillis());
        }
        return ExitCode.DONE;
    }
}
