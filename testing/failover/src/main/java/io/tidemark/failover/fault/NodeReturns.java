package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import java.util.List;
import java.util.Optional;

/**
 * F9: a partitioned node rejoins. Only the return is checked: it causes no gap and no change of leader, however long the node
 * has been requesting votes.
 */
final class NodeReturns implements Fault {

    @Override
    public String id() {
        return "F9";
    }

    @Override
    public String title() {
        return "partitioned node rejoins";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.NODE_RETURNS);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        ClusterNode node = round.anyOf(round.cluster().nodes());
        boolean unplugged = round.random().nextBoolean();
        List<ClusterNode> others = round.cluster().others(node);
        round.faultBegins();
        ClusterNode next;
        long term;
        try (Cut cut =
                unplugged ? round.network().unplug(node) : round.network().isolate(node)) {
            next = round.cluster().awaitLeaderAmong(others);
            round.load().awaitAcknowledged(1);
            round.goOn(round.hold());
            next = round.cluster().awaitLeaderAmong(others);
            term = round.cluster().termAmong(others);
            round.require(cut.dropped() > 0, "no packet was dropped");
            round.prove("%s; %s led before, %s when it came back".formatted(cut, leader, next));
            round.gapsCountFromNow();
        }
        round.cluster().awaitFollows(node);
        round.healed();
        round.goOn(round.hold());
        ClusterNode led = round.cluster().awaitAllFollow();
        long reached = round.cluster().termAmong(others);
        round.requireAtMost(
                0, reached - term, "terms begun after %s came back, from %s to %s".formatted(node, next, led));
    }
}
