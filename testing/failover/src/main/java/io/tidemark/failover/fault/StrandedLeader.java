package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import io.tidemark.testkit.load.LoyalClients;
import java.util.List;

/**
 * F32: the leader loses its peers, while clients still reach it and send requests at full speed until another node leads. It
 * must not serve a read from its outdated table, or acknowledge a commit. The histories check its responses around the cut.
 */
final class StrandedLeader implements Fault {

    private static final int CLIENTS = 12;

    @Override
    public String id() {
        return "F32";
    }

    @Override
    public String title() {
        return "leader reachable by clients but not by other nodes";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        LoyalClients clients = round.load().loyalTo(leader, CLIENTS);
        long from;
        long to;
        try (clients) {
            round.load().awaitAcknowledged(CLIENTS);
            round.faultBegins();
            try (Cut cut = round.network().isolate(leader)) {
                from = round.observations().elapsedNanos();
                ClusterNode next = round.goOnWithout(leader);
                clients.awaitTold(from);
                to = round.observations().elapsedNanos();
                round.require(cut.dropped() > 0, "no packet was dropped");
                round.prove("%s led, %s became leader; %s".formatted(leader, next, cut));
            }
        }
        round.cluster().awaitFollows(leader);
        round.healed();
        AskedWhileCut asked = new AskedWhileCut(round, clients, from, to);
        asked.requireNothingServed();
        asked.requireResponsesInTime();
        round.prove(asked.toString());
    }
}
