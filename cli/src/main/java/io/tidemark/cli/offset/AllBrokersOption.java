package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.client.TidemarkException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that stands in place of one broker's name. */
final class AllBrokersOption {

    @Option(names = "--all-brokers", description = "The queues of all brokers.")
    private boolean all;

    /** The only broker as positions name it, "" for the default one; empty for all. */
    Optional<String> chosen(NameOptions names, Servers servers) throws TidemarkException, CommandFailedException {
        requireOne(names);
        return all ? Optional.empty() : Optional.of(names.namedBroker(servers).orElse(""));
    }

    /** Returns whether the command means the default broker only because no broker option was given. */
    boolean isDefaulted(NameOptions names) {
        return !all && names.broker().isEmpty();
    }

    /** Fails when a broker is named beside all of them. */
    void requireOne(NameOptions names) {
        names.require(!all || names.broker().isEmpty(), "--broker and --all-brokers exclude each other");
    }
}
