package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.List;
import java.util.Optional;

/** F2: the leader is killed right after it has acknowledged a commit, and restarts under load. */
final class LeaderKill implements Fault {

    @Override
    public String id() {
        return "F2";
    }

    @Override
    public String title() {
        return "kill -9 of the leader";
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LEADER_LOST);
    }

    @Override
    public int quickRounds() {
        return 3;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        List<ClusterNode> survivors = round.cluster().others(leader);
        Witness last = Witness.commit(round, round.anyOf(round.cluster().nodes()));
        try (ShippedClient client = ShippedClient.begin(round)) {
            round.faultBegins();
            leader.kill();
            last.requireReadThrough(round, survivors);
            round.prove("%s died, and %s became leader".formatted(leader, round.goOnWithout(leader)));
            client.reportGap();
        }
        Witness missed = Witness.commit(round, round.anyOf(survivors));
        leader.start();
        round.cluster().awaitFollows(leader);
        missed.requireReadThrough(round, round.cluster().nodes());
    }
}
