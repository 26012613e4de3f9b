package io.tidemark.testkit.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Runs the programs that create and change networks. */
final class NetworkCommand {

    private NetworkCommand() {}

    /**
     * Runs {@code ip} and returns its output.
     *
     * @param words its arguments, separated by spaces, as a {@link String#format} pattern
     * @throws IllegalStateException if it fails
     */
    static String ip(String words, String... values) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(Arrays.asList(words.formatted((Object[]) values).split(" ", -1)));
        return run(command, "");
    }

    /** Runs {@code ip} to remove something that may not exist. */
    static void ipIfPossible(String words, String... values) {
        try {
            ip(words, values);
        } catch (IllegalStateException e) {
            // There is nothing to remove.
        }
    }

    /**
     * Runs {@code nft} commands atomically in a namespace, and returns the output.
     *
     * @throws IllegalStateException if it fails
     */
    static String nft(String namespace, String... lines) {
        return run(List.of("ip", "netns", "exec", namespace, "nft", "-f", "-"), String.join("\n", lines) + "\n");
    }

    private static String run(List<String> command, String input) {
        EndedProgram program = EndedProgram.of(new ProcessBuilder(command).redirectErrorStream(true), input);
        if (!program.isGood()) {
            throw new IllegalStateException(String.join(" ", command) + ": " + program.said() + "\n" + input);
        }
        return program.said();
    }
}
