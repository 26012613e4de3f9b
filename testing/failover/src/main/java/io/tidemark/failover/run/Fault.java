package io.tidemark.failover.run;

import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.LocalCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A fault to inject into a cluster under load. One object serves all rounds of a run, which share one cluster. The run's
 * thread calls it.
 *
 * <p>After each round the run, not the fault, checks the common invariants: no acknowledged commit is lost, histories are
 * valid, replicas are equal, and all nodes serve.
 */
public interface Fault {

    /** Returns the id of the fault in {@code scripts/failover list}, such as F2. */
    String id();

    /** Returns a short description. */
    String title();

    /** Returns what the machine must have. Otherwise the fault is skipped. */
    default List<Requirement> requirements() {
        return List.of();
    }

    /** Returns how many rounds a quick run needs to reach the variants that every such run must cover. */
    default int quickRounds() {
        return 1;
    }

    /**
     * Returns an election timeout for quick runs that is too long for a busy machine to cause an election. With one, a
     * quick run fails on an unexpected election instead of only reporting it.
     */
    default Optional<Duration> quickElectionTimeout() {
        return Optional.empty();
    }

    /** Sets up the cluster's disks, networks and settings before any node starts. */
    default void prepare(Stage stage) throws Exception {}

    /** Commits what the table holds in all rounds, once the cluster is formed. */
    default void populate(LocalCluster cluster) {}

    /**
     * Injects the fault, proves that it took effect, and heals it. On return all nodes run or are starting. Any exception
     * fails the round.
     */
    void strike(Round round) throws Exception;

    /** Returns the limit on gaps, if the fault has one. */
    default Optional<GapLimit> gapLimit() {
        return Optional.empty();
    }

    /** Returns the limit on {@link FaultResult#slowdown}; infinite if there is none. */
    default double slowdownMax() {
        return Double.POSITIVE_INFINITY;
    }
}
