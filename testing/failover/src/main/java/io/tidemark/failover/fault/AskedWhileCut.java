package io.tidemark.failover.fault;

import io.tidemark.failover.run.Round;
import io.tidemark.testkit.load.LoyalClients;
import io.tidemark.testkit.load.LoyalClients.Told;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** The requests that one node's clients sent while it was partitioned, and their results. */
final class AskedWhileCut {

    private final Round round;
    private final LoyalClients clients;
    private final long fromNanos;
    private final long toNanos;

    /**
     * Collects the requests. Call after the clients have ended.
     *
     * @param fromNanos when the partition took effect; {@code toNanos} is its last moment
     */
    AskedWhileCut(Round round, LoyalClients clients, long fromNanos, long toNanos) {
        this.round = round;
        this.clients = clients;
        this.fromNanos = fromNanos;
        this.toNanos = toNanos;
    }

    /** Requires that no commit or read succeeded, because each needs a majority after it was sent. */
    void requireNothingServed() {
        List<Told> served = toldInTime().stream().filter(Told::served).toList();
        round.require(
                !toldInTime().isEmpty(), clients.node() + " sent no response to its clients while it was cut off");
        round.require(
                served.isEmpty(),
                "%s served %d operations without a majority; the first: %s"
                        .formatted(
                                clients.node(), served.size(), served.stream().findFirst()));
    }

    /** Requires that every response, including an error, arrived within the documented time. */
    void requireResponsesInTime() {
        round.requireResponseInTime(slowest(), "the slowest response of " + clients.node());
    }

    /** Describes how many responses arrived before the partition healed, how many were successes, and the slowest. */
    @Override
    public String toString() {
        return "%s responded to %d operations meanwhile, %d of them successfully, the slowest in %d ms"
                .formatted(
                        clients.node(),
                        toldInTime().size(),
                        toldInTime().stream().filter(Told::served).count(),
                        slowest().toMillis());
    }

    private List<Told> toldInTime() {
        return asked().stream().filter(told -> told.toldNanos() <= toNanos).toList();
    }

    private Duration slowest() {
        return asked().stream().map(Told::took).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    private List<Told> asked() {
        return clients.toldSince(fromNanos).stream()
                .filter(told -> told.askedNanos() <= toNanos)
                .toList();
    }
}
