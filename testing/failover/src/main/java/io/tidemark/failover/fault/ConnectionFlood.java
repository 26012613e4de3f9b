package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.Flood;
import java.time.Duration;
import java.util.Optional;

/**
 * F30: connections to all nodes are opened and closed as fast as possible, and then the leader gets more simultaneous
 * connections than it accepts. The Raft port is separate, so the leader stays leader.
 */
final class ConnectionFlood implements Fault {

    /** More than connectionsMax, which is 4,096. */
    private static final int AT_ONCE = 5_000;

    private static final Duration RECOVERS_WITHIN = Duration.ofSeconds(5);

    @Override
    public String id() {
        return "F30";
    }

    @Override
    public String title() {
        return "connection churn, then 5,000 connections at once";
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(5));
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        Bystanders bystanders = new Bystanders(round);
        round.faultBegins();
        long looped = 0;
        for (ClusterNode node : round.cluster().nodes()) {
            looped += Flood.connectAndClose(node, round.hold().dividedBy(3));
        }
        bystanders.requireUndisturbed();
        long before = round.observations().acknowledged();
        try (Flood flood = Flood.open(leader, AT_ONCE)) {
            // Connections that find the accept queue full retry for several seconds.
            await(leader + " closes the excess connections")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> flood.closedByNode() > 0);
            round.goOn(round.hold().dividedBy(3));
            // Roaming clients cannot connect to the leader now. Connected clients and the other nodes continue.
            bystanders.requireLeaderStayed();
            int rejected = flood.closedByNode();
            round.prove(
                    "%,d connections were opened and closed; of %,d at once %s closed %,d, and %d commits were acknowledged"
                            .formatted(
                                    looped,
                                    AT_ONCE,
                                    leader,
                                    rejected,
                                    round.observations().acknowledged() - before));
        }
        long closed = System.nanoTime();
        awaitTakesConnections(leader);
        round.requireWithin(
                RECOVERS_WITHIN, Duration.ofNanos(System.nanoTime() - closed), "until connections were accepted again");
        round.healed();
        bystanders.requireServed();
    }

    private static void awaitTakesConnections(ClusterNode node) {
        await(node + " accepts connections")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> node.status().isPresent());
    }
}
