package io.tidemark.failover.fault;

import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.Optional;

/** The round's ordinary clients, which must be unaffected while other clients misbehave. */
final class Bystanders {

    private final Round round;
    private final ElectionWatch elections;
    private final long term;
    private final long acknowledgedBefore;

    /** Records their state before the fault. Waits for a leader. */
    Bystanders(Round round) {
        this.round = round;
        this.elections = ElectionWatch.begin(round);
        this.acknowledgedBefore = round.observations().acknowledged();
        this.term = term();
    }

    /** Requires that they were served throughout without errors, and that the leader did not change. */
    void requireUndisturbed() {
        elections.requireNoErrors(0);
        requireServed();
    }

    /**
     * Requires that the leader did not change; errors are allowed. Does not wait for a leader that accepts no connections.
     */
    void requireLeaderStayed() {
        long now = term();
        round.requireUnlessBusy(now == term, "the term went from %d to %d".formatted(term, now));
        requireServed();
    }

    /** Requires that they were served; errors are allowed. */
    void requireServed() {
        long commits = round.observations().acknowledged() - acknowledgedBefore;
        round.require(commits > 0, "no commit of a bystander was acknowledged");
    }

    private long term() {
        return round.cluster().nodes().stream()
                .map(ClusterNode::status)
                .flatMap(Optional::stream)
                .mapToLong(NodeStatusBody::term)
                .max()
                .orElse(-1);
    }
}
