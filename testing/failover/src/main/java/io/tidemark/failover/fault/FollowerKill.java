package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.List;

/** F1: a follower dies. Clients of other nodes do not notice. */
final class FollowerKill implements Fault {

    @Override
    public String id() {
        return "F1";
    }

    @Override
    public String title() {
        return "kill -9 of a follower";
    }

    @Override
    public double slowdownMax() {
        return 3;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        ClusterNode follower = round.anyOf(round.cluster().others(leader));
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        follower.kill();
        round.prove(follower + " died, leader was " + leader);
        Witness missed = Witness.commit(round, leader);
        missed.requireReadThrough(round, round.cluster().others(follower));
        round.goOn(round.hold());
        round.healed(); // the CPU time that a starting JVM takes from the others is not part of the fault
        follower.start();
        round.cluster().awaitFollows(follower);
        missed.requireReadThrough(round, List.of(follower));
        elections.requireNoErrors(0, follower);
    }
}
