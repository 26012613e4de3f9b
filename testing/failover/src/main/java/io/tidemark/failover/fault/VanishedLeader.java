package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import io.tidemark.testkit.load.LoyalClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** F43a: the leader goes with its host, as a container does. Its connections close, and then its address is silent. */
final class VanishedLeader implements Fault {

    @Override
    public String id() {
        return "F43a";
    }

    @Override
    public String title() {
        return "kill -9 of the leader, and its host vanishes";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LEADER_VANISHED);
    }

    @Override
    public int quickRounds() {
        return 3;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        List<ClusterNode> survivors = round.cluster().others(leader);
        Witness last = Witness.commit(round, round.anyOf(round.cluster().nodes()));
        Witness missed;
        // The other clients move to any node after an error, so all of them could be waiting for the silent one.
        try (LoyalClients loyal = round.load().loyalTo(round.anyOf(survivors), 1);
                ShippedClient client = ShippedClient.begin(round)) {
            round.faultBegins();
            try (Cut cut = round.network().vanish(leader)) {
                long vanishedNanos = System.nanoTime();
                missed = Witness.commit(round, loyal.node());
                round.requireResponseInTime(Duration.ofNanos(System.nanoTime() - vanishedNanos), "the first commit");
                last.requireReadThrough(round, survivors);
                ClusterNode next = round.goOnWithout(leader);
                round.require(cut.dropped() > 0, "no packet was dropped");
                round.prove("%s; %s became leader".formatted(cut, next));
                client.reportGap();
            }
            leader.start();
            round.cluster().awaitFollows(leader);
        }
        missed.requireReadThrough(round, round.cluster().nodes());
    }
}
