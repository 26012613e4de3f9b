package io.tidemark.failover.fault;

import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.history.OperationKind;
import io.tidemark.testkit.load.LoyalClients;
import java.time.Duration;
import java.util.List;

/**
 * Measures how many commits a client of each of some nodes would get through at a pace of one per slot of time. A slot is served
 * if the node acknowledged a commit in it. Pauses and errors lower the result. The CPU time that the machine has to spare does
 * not, as it would lower a throughput.
 */
final class PacedCommits implements AutoCloseable {

    private static final Duration SLOT_MIN = Duration.ofMillis(100);

    private static final double SUSTAINED = 0.99;

    private final List<LoyalClients> clients;

    PacedCommits(Round round, List<ClusterNode> nodes) {
        clients = nodes.stream().map(node -> round.load().loyalTo(node, 1)).toList();
    }

    /** Returns the shortest slot whose pace the nodes sustained in a healthy period. A busy machine needs a longer one. */
    Duration sustainedSlot(long fromNanos, Duration period) {
        Duration slot = SLOT_MIN;
        while (served(fromNanos, period, slot) < SUSTAINED && period.dividedBy(slot.plus(SLOT_MIN)) > 1) {
            slot = slot.plus(SLOT_MIN);
        }
        return slot;
    }

    /** Returns the share of the slots of a past period that were served; {@code fromNanos} counts from the round's start. */
    double served(long fromNanos, Duration period, Duration slot) {
        long slots = period.dividedBy(slot);
        long served = 0;
        for (LoyalClients client : clients) {
            served += client.toldSince(0).stream()
                    .filter(told -> told.served() && told.kind() == OperationKind.COMMIT)
                    .mapToLong(told -> Math.floorDiv(told.toldNanos() - fromNanos, slot.toNanos()))
                    .filter(number -> number >= 0 && number < slots)
                    .distinct()
                    .count();
        }
        return (double) served / (slots * clients.size());
    }

    @Override
    public void close() {
        clients.forEach(LoyalClients::close);
    }
}
