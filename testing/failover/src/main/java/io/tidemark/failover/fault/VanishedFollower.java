package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** F43b: a follower goes with its host, which stays off. Clients of other nodes do not notice. */
final class VanishedFollower implements Fault {

    /** After two snapshots, the leader has dropped the entries that the follower lacks, and tries to send a snapshot. */
    private static final Duration OFF_MIN = Duration.ofSeconds(15);

    @Override
    public String id() {
        return "F43b";
    }

    @Override
    public String title() {
        return "kill -9 of a follower, and its host vanishes";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    /** A node that waits for a connection for this long makes its clients' requests fail. */
    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(5));
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.FOLLOWER_VANISHED);
    }

    @Override
    public double slowdownMax() {
        return 1.5;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        ClusterNode follower = round.anyOf(round.cluster().others(leader));
        ElectionWatch elections = ElectionWatch.begin(round);
        Witness missed;
        round.faultBegins();
        try (Cut cut = round.network().vanish(follower)) {
            missed = Witness.commit(round, leader);
            round.goOn(round.holdAtLeast(OFF_MIN));
            missed.requireReadThrough(round, round.cluster().others(follower));
            round.require(cut.dropped() > 0, "no packet was dropped");
            round.prove("%s; leader was %s".formatted(cut, leader));
        }
        round.healed(); // the CPU time that a starting JVM takes from the others is not part of the fault
        follower.start();
        round.cluster().awaitFollows(follower);
        missed.requireReadThrough(round, List.of(follower));
        elections.requireNoErrors(0, follower);
    }
}
