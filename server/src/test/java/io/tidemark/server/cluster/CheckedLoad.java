package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.Checks;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.load.ClientLoad;
import io.tidemark.testkit.load.LoadShape;
import io.tidemark.testkit.load.Observations;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Concurrent writers and readers that use all nodes of a cluster, and keep running while nodes stop and start. At the end all
 * checkers verify their history: no acknowledged commit is lost, no offset comes from nowhere, and revisions never go back.
 */
final class CheckedLoad implements AutoCloseable {

    /** An operation costs three newly started JVMs 5 ms of two CPUs, on which other nodes must find time to start. */
    private static final LoadShape SHAPE = new LoadShape(5, 2, 8, Duration.ofMillis(80), false);

    /** Many times what such a load does in minutes. */
    private static final int OPERATIONS_MAX = 500_000;

    /** Of a test that was quick, so that what was read says something. */
    private static final int ENOUGH = 200;

    private final LocalCluster cluster;
    private final Observations observations = new Observations(OPERATIONS_MAX);
    private final ClientLoad load;

    private CheckedLoad(LocalCluster cluster, Random random) {
        this.cluster = cluster;
        this.load = ClientLoad.start(cluster, "checked-load", SHAPE, observations, random);
    }

    /** Starts the load. The topic {@code checked-load} must have no commits yet. */
    static CheckedLoad start(LocalCluster cluster, Random random) {
        return new CheckedLoad(cluster, random);
    }

    /** Waits until this many further commits are acknowledged. */
    void awaitAcknowledged(int more) {
        load.awaitAcknowledged(more);
    }

    /**
     * Ends the load; all nodes must be running. Requires that every node agrees with the history, that all replicas and their
     * published files are equal, and that the history is valid.
     */
    void finish() {
        assertThat(violations()).as("what clients saw").isEmpty();
    }

    private List<String> violations() {
        cluster.awaitAllFollow();
        load.awaitAcknowledged(ENOUGH);
        load.awaitSeen(Checks.COMPLETED_MIN);
        load.finish();
        cluster.awaitEqualReplicas();
        return Checks.judge(observations.finish(), observations);
    }

    /** Ends it as it is; does nothing after {@link #finish}. */
    @Override
    public void close() {
        load.close();
    }
}
