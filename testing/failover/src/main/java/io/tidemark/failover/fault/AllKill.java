package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Filler;
import io.tidemark.testkit.cluster.LocalCluster;
import java.util.Optional;

/** F3: all nodes die at once, with a million positions to load again. */
final class AllKill implements Fault {

    private static final int POSITIONS = 1_000_000;

    @Override
    public String id() {
        return "F3";
    }

    @Override
    public String title() {
        return "kill -9 of all nodes at once";
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.ALL_RESTART);
    }

    @Override
    public void populate(LocalCluster cluster) {
        Filler.inUsualRows(cluster, POSITIONS);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        LastWords lastWords = LastWords.begin(round);
        long positions;
        try {
            positions = leader.awaitStatus().positions();
            round.faultBegins();
            round.cluster().killAll();
        } finally {
            lastWords.end();
        }
        round.prove("all nodes died: " + round.cluster().nodes());
        round.cluster().nodes().forEach(ClusterNode::start);
        round.load().awaitAcknowledged(1);

        long kept = round.cluster().awaitLeader().awaitStatus().positions();
        round.require(kept >= positions, "%,d positions are left of %,d".formatted(kept, positions));
        round.tell("%,d positions are back".formatted(kept));
    }
}
