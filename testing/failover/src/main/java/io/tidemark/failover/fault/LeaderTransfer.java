package io.tidemark.failover.fault;

import io.tidemark.client.TidemarkConnection;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** F22a: leadership is handed over by command. No client of any node has an error. */
final class LeaderTransfer implements Fault {

    /** The time in which errors caused by the transfer would reach clients. */
    private static final Duration AFTERMATH = Duration.ofSeconds(1);

    /** Whether the command names the next leader. */
    private final VariantDeck<Boolean> named = VariantDeck.hardestFirst(List.of(true, false));

    @Override
    public String id() {
        return "F22a";
    }

    @Override
    public String title() {
        return "leader transfer by command";
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LEADER_MOVES);
    }

    @Override
    public int quickRounds() {
        return 2;
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(1));
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        List<ClusterNode> followers = round.cluster().others(leader);
        Optional<ClusterNode> next =
                named.deal(round.random()) ? Optional.of(round.anyOf(followers)) : Optional.empty();
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        try (TidemarkConnection connection = leader.connect()) {
            connection.transferLeadership(next.map(ClusterNode::name));
        }
        ClusterNode leads = round.cluster().awaitAllFollow();
        round.healed();
        List<ClusterNode> expected = next.map(List::of).orElse(followers);
        round.require(expected.contains(leads), "%s leads, expected one of %s".formatted(leads, expected));
        round.prove("%s transferred leadership to %s".formatted(leader, leads));
        round.load().awaitAcknowledged(1);
        round.goOn(AFTERMATH);
        elections.requireNoErrors(1);
    }
}
