package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.Optional;

/**
 * F4: the leader pauses, as in a long garbage collection, until well after another node leads, and then resumes. It must
 * neither serve a read from its old table nor acknowledge a commit.
 */
final class Pause implements Fault {

    @Override
    public String id() {
        return "F4";
    }

    @Override
    public String title() {
        return "SIGSTOP of the leader, then SIGCONT";
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LEADER_LOST);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        try (QueuedReads reads = new QueuedReads(round, leader)) {
            round.faultBegins();
            leader.pause();
            try {
                round.prove("%s was paused, and %s became leader".formatted(leader, round.goOnWithout(leader)));
                reads.send();
            } finally {
                leader.resume();
            }
            reads.requireNothingStale();
        }
        round.cluster().awaitFollows(leader);
    }
}
