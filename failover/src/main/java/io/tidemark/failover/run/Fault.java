package io.tidemark.failover.run;

import io.tidemark.failover.cluster.LocalCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A way to injure a cluster under load. One object serves all rounds of a run, one after the other, on one cluster; the
 * run's thread calls it.
 *
 * <p>What every fault must leave behind (no acknowledged commit lost, histories valid, replicas equal, all nodes serving)
 * is checked after each round by the run, and not by the fault.
 */
public interface Fault {

    /** Returns the id of the fault in docs/internals/fault-testing.md, such as F2. */
    String id();

    /** What is done, in a few words. */
    String title();

    /** What this machine must have for it; without it the fault is skipped. */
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

    /** Sets up what its cluster stands on, before any node was started. */
    default void prepare(Stage stage) throws Exception {}

    /** Commits what the table holds in all rounds, once the cluster is formed. */
    default void populate(LocalCluster cluster) {}

    /**
     * Injures the cluster, proves that it did, and heals it: on return all nodes run, or are about to. Any exception
     * fails the round.
     */
    void strike(Round round) throws Exception;

    /** What clients may miss, where that is promised. */
    default Optional<GapLimit> gapLimit() {
        return Optional.empty();
    }

    /** What {@link FaultResult#slowdown} may be; infinite where nothing is promised. */
    default double slowdownMax() {
        return Double.POSITIVE_INFINITY;
    }
}
