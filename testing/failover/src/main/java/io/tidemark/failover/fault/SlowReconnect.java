package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.SlowLane;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** F44c: all connections of a living leader are reset, and connecting to it takes many milliseconds. No election begins. */
final class SlowReconnect implements Fault {

    private static final int RESETS = 12;

    private static final Duration BETWEEN_FRAMES = Duration.ofMillis(3);

    /** Long enough for all nodes to connect again. */
    private static final Duration BETWEEN_RESETS = Duration.ofMillis(1_200);

    @Override
    public String id() {
        return "F44c";
    }

    @Override
    public String title() {
        return "the leader's connections are reset on a slow network";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.RESET, Requirement.TRAFFIC_CONTROL);
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(3));
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        long connections = 0;
        try (SlowLane lane = round.network().holdBack(leader, BETWEEN_FRAMES)) {
            for (int i = 0; i < RESETS; i++) {
                round.goOn(BETWEEN_RESETS);
                connections += round.network().reset(List.of(leader));
                round.load().awaitAcknowledged(1);
            }
            round.goOn(BETWEEN_RESETS);
            round.require(connections > 0 && lane.passed() > 0, "no connection was reset, or no frame delayed");
        }
        round.healed();
        round.prove("%d resets ended %d connections; %d terms began".formatted(RESETS, connections, elections.begun()));
        elections.requireAtMost(0);
    }
}
