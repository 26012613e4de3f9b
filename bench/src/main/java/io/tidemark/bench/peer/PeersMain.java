package io.tidemark.bench.peer;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The entry point of {@code scripts/dev/peers}. */
public final class PeersMain {

    private PeersMain() {}

    /** Runs the comparison and exits with its exit code. */
    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        System.exit(PeersCommand.commandLine(out).execute(arguments));
    }
}
