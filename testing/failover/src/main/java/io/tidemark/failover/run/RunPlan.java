package io.tidemark.failover.run;

import io.tidemark.testkit.load.LoadShape;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The parameters of a run.
 *
 * @param rounds the number of rounds of each fault
 * @param length the minimum time from a round's first operation to its last; some faults take longer
 * @param load the clients' load
 * @param settings the nodes' settings that differ from the defaults
 * @param judgesTime whether time limits are enforced, which is meaningless on a busy machine
 * @param exclusive whether this cluster is the only one running and its load leaves CPU time to spare
 */
public record RunPlan(
        int rounds,
        long seed,
        Duration length,
        LoadShape load,
        Map<String, String> settings,
        boolean judgesTime,
        boolean exclusive) {

    private static final String ELECTION_TIMEOUT = "electionTimeoutMillis";

    /** A plan that is exclusive if it checks time limits. */
    public RunPlan(
            int rounds, long seed, Duration length, LoadShape load, Map<String, String> settings, boolean judgesTime) {
        this(rounds, seed, length, load, settings, judgesTime, judgesTime);
    }

    public RunPlan {
        settings = Map.copyOf(settings);
        if (rounds < 1 || length.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException(
                    "rounds=%d length=%s, expected at least one, of at least a second".formatted(rounds, length));
        }
    }

    /** Returns this plan with another number of rounds. */
    public RunPlan withRounds(int count) {
        return new RunPlan(count, seed, length, load, settings, judgesTime, exclusive);
    }

    /** Returns this plan with the given election timeout on all nodes. */
    public RunPlan withElectionTimeout(Duration timeout) {
        Map<String, String> changed = new HashMap<>(settings);
        changed.put(ELECTION_TIMEOUT, Long.toString(timeout.toMillis()));
        return new RunPlan(rounds, seed, length, load, changed, judgesTime, exclusive);
    }

    /** Returns the nodes' election timeout, or nothing if they use the default. */
    Optional<Duration> electionTimeout() {
        return Optional.ofNullable(settings.get(ELECTION_TIMEOUT))
                .map(Long::parseLong)
                .map(Duration::ofMillis);
    }

    /** Whether an unexpected election fails a round: it does unless a lack of CPU time could explain it. */
    boolean judgesElections() {
        return judgesTime || (exclusive && electionTimeout().isPresent());
    }

    /** Returns the seed of one round of one fault, which does not depend on the other faults in the run. */
    public long seed(Fault fault, int round) {
        // Mixed, since Randoms of neighbouring seeds begin with nearly the same numbers.
        return new SplittableRandom((seed * 31 + fault.id().hashCode()) * 1_000_003 + round).nextLong();
    }
}
