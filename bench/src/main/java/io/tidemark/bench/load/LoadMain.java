package io.tidemark.bench.load;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The entry point of {@code scripts/dev/load}. */
public final class LoadMain {

    private LoadMain() {}

    /** Runs a load and exits with its exit code. */
    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        System.exit(LoadCommand.commandLine(out).execute(arguments));
    }
}
