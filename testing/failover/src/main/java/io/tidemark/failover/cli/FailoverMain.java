package io.tidemark.failover.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The entry point of {@code scripts/failover}. */
public final class FailoverMain {

    private FailoverMain() {}

    /** Runs one command and exits with its code. */
    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        System.exit(FailoverCommand.commandLine(out).execute(arguments));
    }
}
