package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.client.TidemarkException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --all-brokers} option, the alternative to {@code --broker}. */
final class AllBrokersOption {

    @Option(names = "--all-brokers", description = "Include the queues of all brokers.")
    private boolean all;

    /** Returns the selected broker ("" for the default broker), or empty for all brokers. */
    Optional<String> chosen(NameOptions names, Servers servers) throws TidemarkException, CommandFailedException {
        requireOne(names);
        return all ? Optional.empty() : Optional.of(names.namedBroker(servers).orElse(""));
    }

    /** Returns whether the command means the default broker only because no broker option was given. */
    boolean isDefaulted(NameOptions names) {
        return !all && names.broker().isEmpty();
    }

    /** Rejects {@code --broker} together with {@code --all-brokers}. */
    void requireOne(NameOptions names) {
        names.require(!all || names.broker().isEmpty(), "--broker and --all-brokers are mutually exclusive");
    }
}
