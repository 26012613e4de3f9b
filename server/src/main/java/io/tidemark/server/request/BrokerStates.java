package io.tidemark.server.request;

import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.table.Claim;
import io.tidemark.table.StoredNotice;
import java.util.Comparator;
import java.util.List;

/** Derives each broker's state from its claim. {@code LIST_BROKERS} also takes a reported clean stop into account. */
public final class BrokerStates {

    /** Time without a write from which a broker is detached. A running master writes at least once a second. */
    private static final long DETACHED_MILLIS = 10_000;

    private BrokerStates() {}

    /**
     * Returns the brokers, sorted by the names that clients see.
     *
     * @param nowMillis this node's time, in milliseconds since the epoch
     */
    public static List<Broker> of(List<Claim> claims, BrokerNames names, long nowMillis) {
        return claims.stream()
                .map(claim -> of(claim, names, nowMillis))
                .sorted(Comparator.comparing(Broker::broker))
                .toList();
    }

    private static Broker of(Claim claim, BrokerNames names, long nowMillis) {
        long idleMillis = claim.idleMillis(nowMillis);
        Broker broker = new Broker(
                        names.told(claim.broker()),
                        claim.broker().isEmpty(),
                        idleMillis < DETACHED_MILLIS,
                        claim.claimant().owner(),
                        claim.claimant().masterEpoch(),
                        claim.claimant().acting(),
                        claim.token(),
                        idleMillis,
                        claim.progress().skipped(),
                        claim.unseenChanges())
                .withObserving(claim.observing());
        StoredNotice notice = claim.notice();
        return notice == null ? broker : broker.withNotice(notice.kind(), notice.text(), notice.ageMillis(nowMillis));
    }
}
