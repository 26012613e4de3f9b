package io.tidemark.bench.scale;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The entry point of {@code scripts/scale}. */
public final class ScaleMain {

    private ScaleMain() {}

    /** Runs the benchmark and exits with its exit code. */
    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        System.exit(ScaleCommand.commandLine(out).execute(arguments));
    }
}
