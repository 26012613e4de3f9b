package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.TableCopy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Passes the resets that Tidemark holds to {@link Resets}, and keeps their positions out of all writes, which would release them, for as long
 * as that needs the hold. Not thread-safe.
 */
final class HeldPositions {
    private final BrokerOffsets offsets;
    private final Resets resets;
    private final TableCopy copy;
    private final boolean isLoad;

    HeldPositions(BrokerOffsets offsets, Resets resets, TableCopy copy, boolean isLoad) {
        this.offsets = offsets;
        this.resets = resets;
        this.copy = copy;
        this.isLoad = isLoad;
    }

    /**
     * Resets positions in the broker. The copy must already have Tidemark's values for them. An offset that was lowered to
     * the end of its queue is written at once, because the next master would lower it to a later end.
     */
    void reset(String row, Map<Integer, Long> positions) {
        if (positions.isEmpty()) {
            return;
        }
        if (isLoad) {
            resets.load(row, positions);
        } else {
            resets.apply(row, positions);
        }
        copy.held().computeIfAbsent(row, name -> new HashSet<>()).addAll(positions.keySet());
        List<Integer> lowered = new ArrayList<>(positions.keySet());
        lowered.removeIf(queueId -> Objects.equals(positions.get(queueId), copy.get(row, queueId)));
        copy.resend(row, lowered);
    }

    /**
     * Resets a row to exactly these positions. The row is removed first only if it has other positions, because a query in
     * between would find no offset.
     */
    void replace(String row, Map<Integer, Long> positions) {
        Map<Integer, Long> live = offsets.rows().get(row);
        if (live != null && !positions.keySet().containsAll(live.keySet())) {
            resets.cancel(row);
            offsets.remove(row);
        }
        reset(row, positions);
    }

    /** Schedules the positions that need no hold any more for writing, and returns the names of their rows. */
    List<String> release() {
        List<String> released = new ArrayList<>();
        copy.held().forEach((row, queueIds) -> {
            List<Integer> ended = new ArrayList<>(queueIds);
            ended.removeIf(queueId -> resets.checkHold(row, queueId));
            if (!ended.isEmpty()) {
                ended.forEach(queueIds::remove);
                copy.resend(row, ended);
                released.add(row);
            }
        });
        copy.held().values().removeIf(Set::isEmpty);
        return released;
    }

    /** Cancels the reset of a position that Tidemark no longer holds, because it has been set to another value. */
    void cancel(String row, int queueId) {
        if (copy.held().getOrDefault(row, new HashSet<>()).remove(queueId)) {
            resets.cancel(row, queueId);
        }
    }
}
