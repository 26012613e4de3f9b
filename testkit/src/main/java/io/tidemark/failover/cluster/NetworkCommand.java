package io.tidemark.failover.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The programs that make and change networks. */
final class NetworkCommand {

    private NetworkCommand() {}

    /**
     * Runs {@code ip}; returns what it prints.
     *
     * @param words of its command line, as {@link String#format} takes them, with a space between two
     * @throws IllegalStateException when it fails
     */
    static String ip(String words, String... values) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(Arrays.asList(words.formatted((Object[]) values).split(" ", -1)));
        return run(command, "");
    }

    /** Runs {@code ip} to take something away, which may never have been there. */
    static void ipIfPossible(String words, String... values) {
        try {
            ip(words, values);
        } catch (IllegalStateException e) {
            // Nothing to take away.
        }
    }

    /**
     * Has {@code nft} in a namespace carry out lines, all of them at one moment or none; returns what it prints.
     *
     * @throws IllegalStateException when it fails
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
