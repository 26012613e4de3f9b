package io.tidemark.failover.cli;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Option;

/** The seed of all random choices in a run. */
final class SeedOption {

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Seed for all random choices (default: a new one for each run).")
    private Optional<Long> seed = Optional.empty();

    /** Returns the given seed, or else a new one at each call. */
    long value() {
        return seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1_000_000));
    }
}
