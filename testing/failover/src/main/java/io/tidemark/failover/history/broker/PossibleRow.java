package io.tidemark.failover.history.broker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The offsets that a row's positions can have at one point of a replay, and the latest change of each position. */
final class PossibleRow {

    /** Stands for a position that does not exist. */
    static final long ABSENT = -1;

    private final Map<Integer, Set<Long>> offsets = new HashMap<>();
    private final Map<Integer, BrokerOperation> resets = new HashMap<>();

    /** The latest delete or clone; it is older than all of {@link #resets}. */
    private @Nullable BrokerOperation replacement;

    /** Returns the ids of the queues that may exist. */
    Set<Integer> queueIds() {
        return offsets.keySet();
    }

    Set<Long> offsets(int queueId) {
        return offsets.getOrDefault(queueId, Set.of(ABSENT));
    }

    /** Returns the operator's latest change of the position. */
    Optional<BrokerOperation> lastChange(int queueId) {
        BrokerOperation reset = resets.get(queueId);
        return Optional.ofNullable(reset != null ? reset : replacement);
    }

    /** Applies a write. If it is not certain to have taken effect, the earlier offsets stay possible. */
    void write(int queueId, long offset, boolean certain) {
        Set<Long> possible = new HashSet<>(certain ? Set.of() : offsets(queueId));
        possible.add(offset);
        offsets.put(queueId, possible);
    }

    void reset(int queueId, long offset, BrokerOperation change) {
        offsets.put(queueId, Set.of(offset));
        resets.put(queueId, change);
    }

    /** Gives this row exactly the positions of another row. */
    void replace(PossibleRow source, BrokerOperation change) {
        offsets.clear();
        offsets.putAll(source.offsets);
        resets.clear();
        replacement = change;
    }
}
