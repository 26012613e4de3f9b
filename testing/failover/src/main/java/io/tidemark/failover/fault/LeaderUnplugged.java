package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import java.util.List;
import java.util.Optional;

/** F5: the leader's cable is pulled. No connection is closed, so neither nodes nor clients are notified. */
final class LeaderUnplugged implements Fault {

    @Override
    public String id() {
        return "F5";
    }

    @Override
    public String title() {
        return "leader unplugged: all node and client packets dropped";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LEADER_LOST);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        round.faultBegins();
        try (Cut cut = round.network().unplug(leader)) {
            ClusterNode next = round.goOnWithout(leader);
            round.require(cut.dropped() > 0, "no packet was dropped");
            round.prove("%s; %s became leader".formatted(cut, next));
        }
        round.cluster().awaitFollows(leader);
        round.healed();
    }
}
