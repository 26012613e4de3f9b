package io.tidemark.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The result of a local program that has exited.
 *
 * @param code its exit code
 * @param said all its output, without leading and trailing white space
 */
public record EndedProgram(int code, String said) {

    /** Runs a command. The output includes its standard error. */
    public static EndedProgram of(List<String> command) {
        return of(new ProcessBuilder(command).redirectErrorStream(true), "");
    }

    /** As {@link #of(List)}, in a working directory. */
    public static EndedProgram in(Path directory, List<String> command) {
        return of(new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true), "");
    }

    /**
     * As {@link #of(List)}, for a process that the caller has configured.
     *
     * @param input its whole standard input
     * @throws UncheckedIOException if it cannot be started
     * @throws IllegalStateException if this thread is interrupted
     */
    public static EndedProgram of(ProcessBuilder program, String input) {
        try {
            Process process = program.start();
            try (OutputStream to = process.getOutputStream()) {
                to.write(input.getBytes(UTF_8));
            }
            String said = new String(process.getInputStream().readAllBytes(), UTF_8);
            return new EndedProgram(
                    process.waitFor(), withoutMachineOptions(said).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted in " + String.join(" ", program.command()), e);
        }
    }

    /** Removes the line with which each JVM reports the {@code JAVA_TOOL_OPTIONS} of the developer's machine. */
    public static String withoutMachineOptions(String output) {
        String options = System.getenv("JAVA_TOOL_OPTIONS");
        return options == null ? output : output.replace("Picked up JAVA_TOOL_OPTIONS: " + options + "\n", "");
    }

    /** Returns whether the program succeeded. */
    public boolean isGood() {
        return code == 0;
    }

    /**
     * Returns the output of a program that must have succeeded.
     *
     * @throws IllegalStateException if the exit code is not 0
     */
    public String requireSuccess() {
        if (code != 0) {
            throw new IllegalStateException("the program exited with code " + code + ":\n" + said);
        }
        return said;
    }
}
