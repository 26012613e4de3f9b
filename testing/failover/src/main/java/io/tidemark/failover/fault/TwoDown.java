package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.List;

/**
 * F21: two nodes are dead or paused. The third rejects commits and linearizable reads in time, and serves stale reads that
 * are marked as stale.
 */
final class TwoDown implements Fault {

    private record Variant(boolean leaderIsLeft, boolean dead) {}

    private final VariantDeck<Variant> variants = VariantDeck.hardestFirst(List.of(
            new Variant(true, true), new Variant(false, false), new Variant(true, false), new Variant(false, true)));

    @Override
    public String id() {
        return "F21";
    }

    @Override
    public String title() {
        return "two nodes down, killed or paused";
    }

    @Override
    public int quickRounds() {
        return 2;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        Variant variant = variants.deal(round.random());
        boolean leaderIsLeft = variant.leaderIsLeft();
        boolean dead = variant.dead();
        ClusterNode left = leaderIsLeft ? leader : round.anyOf(round.cluster().others(leader));
        List<ClusterNode> down = round.cluster().others(left);
        try (MinorityProbe probe = new MinorityProbe(round, left)) {
            round.faultBegins();
            long began = System.nanoTime();
            takeDown(down, dead);
            try {
                String told = probe.requireRejections();
                round.prove("%s %s; %s, %s, %s"
                        .formatted(
                                down,
                                dead ? "were dead" : "were paused",
                                left,
                                leaderIsLeft ? "the leader" : "a follower",
                                told));
                round.goOnUntil(began, round.hold());
            } finally {
                down.forEach(dead ? ClusterNode::start : ClusterNode::resume);
            }
            round.cluster().awaitAllFollow();
            round.healed();
            probe.requireKept();
        }
    }

    private static void takeDown(List<ClusterNode> nodes, boolean dead) {
        nodes.forEach(dead ? ClusterNode::sendKill : ClusterNode::pause);
        if (dead) {
            nodes.forEach(ClusterNode::awaitExit);
        }
    }
}
