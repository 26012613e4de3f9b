package io.tidemark.failover.history.broker;

import static java.util.stream.Collectors.groupingBy;

import io.tidemark.failover.history.broker.Action.Describe;
import io.tidemark.failover.history.broker.Action.Read;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** All recorded operations on one broker, which had no claim and no positions before them. Immutable. */
public final class BrokerHistory {

    private final List<BrokerOperation> operations;

    /** The successful operations that raised the highest known revision, by the time at which they returned. */
    private final NavigableMap<Long, BrokerOperation> newestByTime = new TreeMap<>();

    /** The first description of each claim, by token. */
    private final NavigableMap<Long, BrokerOperation> claims = new TreeMap<>();

    public BrokerHistory(Collection<BrokerOperation> recorded) {
        operations = recorded.stream()
                .sorted(Comparator.comparingLong(BrokerOperation::returnedNanos))
                .toList();
        long newest = 0;
        for (BrokerOperation operation : operations) {
            if (operation.isOk() && operation.revision() > newest) {
                newest = operation.revision();
                newestByTime.put(operation.returnedNanos(), operation);
            }
            if (operation.action() instanceof Describe claim && claim.token() > 0) {
                claims.putIfAbsent(claim.token(), operation);
            }
        }
    }

    /** Returns all operations, in the order in which they returned. */
    public List<BrokerOperation> operations() {
        return operations;
    }

    /** Counts the operations of one kind that ended with the given status. */
    public long count(Class<? extends Action> kind, BrokerOperation.Status status) {
        return operations.stream()
                .filter(operation -> operation.status() == status && kind.isInstance(operation.action()))
                .count();
    }

    /** Returns the successful operations by revision; the reads of a revision follow its write. */
    List<BrokerOperation> inRevisionOrder() {
        return operations.stream()
                .filter(BrokerOperation::isOk)
                .sorted(Comparator.comparingLong(BrokerOperation::revision)
                        .thenComparing(operation -> operation.action() instanceof Read))
                .toList();
    }

    /** Returns the copies of each distinct action of one kind. */
    <A extends Action> Map<A, List<BrokerOperation>> copies(Class<A> kind) {
        return operations.stream()
                .filter(operation -> kind.isInstance(operation.action()))
                .collect(groupingBy(operation -> kind.cast(operation.action())));
    }

    /** Returns the operation with the highest revision among those that returned before this one began. */
    Optional<BrokerOperation> newestBefore(BrokerOperation operation) {
        return Optional.ofNullable(newestByTime.lowerEntry(operation.invokedNanos()))
                .map(Map.Entry::getValue);
    }

    /** Returns a revision that existed before the operation began; the operation can only be applied above it. */
    long revisionBefore(BrokerOperation operation) {
        return newestBefore(operation).map(BrokerOperation::revision).orElse(0L);
    }

    /**
     * Returns a description of each claim, in the order of their tokens. None is missing if the history ends with a
     * description, because a claimant must read a token before it can replace that token's claim.
     */
    Collection<BrokerOperation> claims() {
        return claims.values();
    }

    /** Returns a description of the claim that was current at a revision. A token is the revision of its claim. */
    Optional<BrokerOperation> claimAt(long revision) {
        return Optional.ofNullable(claims.floorEntry(revision)).map(Map.Entry::getValue);
    }

    /** Returns the token that was current at a revision, or 0. */
    long tokenAt(long revision) {
        Long token = claims.floorKey(revision);
        return token == null ? 0 : token;
    }
}
