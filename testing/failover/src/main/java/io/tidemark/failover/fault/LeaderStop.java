package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.util.Optional;

/**
 * F22b: the leader restarts gracefully, as in a rolling upgrade. Neither the other nodes' clients nor the Java client see an
 * error.
 */
final class LeaderStop implements Fault {

    @Override
    public String id() {
        return "F22b";
    }

    @Override
    public String title() {
        return "SIGTERM of the leader, and its restart";
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LEADER_MOVES);
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(1));
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        ElectionWatch elections = ElectionWatch.begin(round);
        try (ShippedClient client = ShippedClient.begin(round)) {
            round.faultBegins();
            int code = leader.stop();
            ClusterNode next = round.cluster().awaitLeader();
            round.prove("%s exited with code %d, and %s became leader".formatted(leader, code, next));
            round.require(code == 0, leader + " exited with code " + code + ", expected 0");
            client.requireNoErrors();
        }
        round.load().awaitAcknowledged(1);
        round.goOn(round.hold());
        leader.start();
        round.cluster().awaitAllFollow();
        round.healed();
        elections.requireNoErrors(1, leader);
    }
}
