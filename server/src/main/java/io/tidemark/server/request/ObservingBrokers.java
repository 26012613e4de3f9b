package io.tidemark.server.request;

import io.tidemark.core.offset.Claim;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ObservingRemark;
import io.tidemark.raft.OffsetStore;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rejects an operator's change of the positions of {@linkplain Claim#observing observing} brokers, which would never
 * apply it. The check uses this node's table, so a change can pass just after a broker has begun to observe.
 */
public record ObservingBrokers(OffsetStore store, BrokerNames brokers) {

    /** Returns the observing brokers' names in the table. Never blocks. */
    public Set<String> names() {
        return store.claims().stream()
                .filter(Claim::observing)
                .map(Claim::broker)
                .collect(Collectors.toSet());
    }

    /** Rejects the request if any of these row keys belongs to an observing broker, and returns whether it did. */
    public boolean reject(Stream<String> rows, RequestExchange exchange) {
        Set<String> observing = names();
        if (observing.isEmpty()) {
            return false;
        }
        return rejectFor(
                rows.distinct().map(RowKey::broker).filter(observing::contains).collect(Collectors.toSet()), exchange);
    }

    /** Rejects the request because of these observing brokers, if there are any, and returns whether it did. */
    public boolean rejectFor(Set<String> affected, RequestExchange exchange) {
        if (affected.isEmpty()) {
            return false;
        }
        exchange.fail(
                ErrorKind.REFUSED,
                ObservingRemark.of(affected.stream().map(brokers::told).sorted().toList()));
        return true;
    }
}
