package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * F44a and F44b: connections between living nodes are reset, as by a firewall. To a follower, that looks like the end of the
 * leader's process. Resets of one follower cause no election. Resets of both may, and must end with a stable leader.
 */
final class ResetConnections implements Fault {

    private static final int RESETS = 100;

    /** Up to twice the time that nodes take to connect again, so that resets also hit new connections. */
    private static final int PAUSE_MILLIS_MAX = 200;

    private static final Duration STABLE = Duration.ofSeconds(3);

    private final Followers followers;

    enum Followers {
        ONE,
        BOTH
    }

    ResetConnections(Followers followers) {
        this.followers = followers;
    }

    @Override
    public String id() {
        return followers == Followers.ONE ? "F44a" : "F44b";
    }

    @Override
    public String title() {
        return "the connections of " + (followers == Followers.ONE ? "one follower" : "both followers") + " are reset";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.RESET);
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(3));
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode follower =
                round.anyOf(round.cluster().others(round.cluster().awaitAllFollow()));
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        long connections = 0;
        for (int resets = 0; resets < RESETS; ) {
            long reset = followers == Followers.ONE ? round.network().reset(List.of(follower)) : resetBoth(round);
            resets += reset > 0 ? 1 : 0;
            connections += reset;
            round.load().awaitAcknowledged(1);
            round.goOn(Duration.ofMillis(round.random().nextInt(PAUSE_MILLIS_MAX)));
        }
        round.healed();
        round.prove("%d resets ended %d connections; %d terms began".formatted(RESETS, connections, elections.begun()));
        ElectionWatch none = followers == Followers.ONE ? elections : ElectionWatch.begin(round);
        round.goOn(STABLE);
        none.requireAtMost(0);
    }

    /** A reset at the leader leaves the followers connected to each other, as its death does. */
    private static long resetBoth(Round round) {
        ClusterNode leader = round.cluster().awaitLeader();
        return round.network()
                .reset(
                        round.random().nextBoolean()
                                ? List.of(leader)
                                : round.cluster().others(leader));
    }
}
