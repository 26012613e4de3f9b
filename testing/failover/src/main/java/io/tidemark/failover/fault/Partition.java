package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import io.tidemark.testkit.load.LoyalClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * F6: the nodes are split into two or three parts, in both directions, while clients reach all of them. A part without a
 * majority rejects requests in time.
 */
final class Partition implements Fault {

    /** Longer than the 3 s within which every request gets a response, so that responses arrive during the partition. */
    private static final Duration HOLD_MIN = Duration.ofSeconds(4);

    private static final int CLIENTS_OF_NODE = 3;

    private final VariantDeck<Parts> variants = VariantDeck.hardestFirst(List.of(Parts.values()));

    private enum Parts {
        LEADER_ALONE,
        FOLLOWER_ALONE,
        ALL_APART
    }

    @Override
    public String id() {
        return "F6";
    }

    @Override
    public String title() {
        return "partition: leader alone, leader with one follower, all isolated";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    @Override
    public int quickRounds() {
        return Parts.values().length;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        List<ClusterNode> followers = round.cluster().others(leader);
        switch (variants.deal(round.random())) {
            case LEADER_ALONE -> divide(round, List.of(leader));
            case FOLLOWER_ALONE -> divide(round, List.of(round.anyOf(followers)));
            case ALL_APART -> divide(round, round.cluster().nodes());
        }
    }

    /** Cuts each of these nodes off from all others. */
    private static void divide(Round round, List<ClusterNode> alone) throws Exception {
        List<ClusterNode> majority = round.cluster().others(alone.toArray(ClusterNode[]::new));
        List<LoyalClients> clients = new ArrayList<>();
        long from;
        long to;
        try (MinorityProbe probe = new MinorityProbe(round, alone.get(0))) {
            alone.forEach(node -> clients.add(round.load().loyalTo(node, CLIENTS_OF_NODE)));
            round.faultBegins();
            try (Cut cut = alone.size() == 1
                    ? round.network().isolate(alone.get(0))
                    : round.network().isolateAll()) {
                from = round.observations().elapsedNanos();
                if (!majority.isEmpty()) {
                    round.cluster().awaitLeaderAmong(majority);
                    round.load().awaitAcknowledged(1);
                    probe.advanceOn(majority);
                }
                long probed = System.nanoTime();
                round.prove(alone.get(0) + " " + probe.requireRejections());
                round.goOnUntil(probed, round.holdAtLeast(HOLD_MIN));
                clients.forEach(ofNode -> ofNode.awaitTold(from));
                to = round.observations().elapsedNanos();
                round.require(cut.dropped() > 0, "no packet was dropped");
                round.prove(cut.toString());
            }
            clients.forEach(LoyalClients::close);
            round.cluster().awaitAllFollow();
            round.healed();
            probe.requireKept();
            Witness.commit(round, alone.get(0))
                    .requireReadThrough(round, round.cluster().nodes());
        } finally {
            clients.forEach(LoyalClients::close);
        }
        for (LoyalClients ofNode : clients) {
            AskedWhileCut asked = new AskedWhileCut(round, ofNode, from, to);
            asked.requireNothingServed();
            asked.requireResponsesInTime();
            round.prove(asked.toString());
        }
    }
}
