package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Carries resets made in Tidemark to the broker. Tidemark holds a reset position until the plug-in writes that position
 * again, and the plug-in does so only after a consumer has picked up the new offset. A reset therefore survives a crash
 * of the broker. Not thread-safe.
 */
final class HeldPositions {
    private final BrokerOffsets offsets;
    private final TableCopy copy;
    private final boolean isLoad;

    HeldPositions(BrokerOffsets offsets, TableCopy copy, boolean isLoad) {
        this.offsets = offsets;
        this.copy = copy;
        this.isLoad = isLoad;
    }

    /**
     * Resets positions in the broker. The copy must already have Tidemark's values for them. An offset that was lowered to
     * the end of its queue is written at once, because the next master would lower it to a later end.
     */
    void reset(String row, Map<Integer, Long> positions) {
        if (!positions.isEmpty()) {
            offsets.reset(row, positions, isLoad);
            copy.held().computeIfAbsent(row, name -> new HashSet<>()).addAll(positions.keySet());
            List<Integer> lowered = new ArrayList<>(positions.keySet());
            lowered.removeIf(queueId -> Objects.equals(positions.get(queueId), copy.get(row, queueId)));
            copy.resend(row, lowered);
        }
    }

    /**
     * Resets a row to exactly these positions. The row is removed first only if it has other positions, because a query in
     * between would find no offset.
     */
    void replace(String row, Map<Integer, Long> positions) {
        Map<Integer, Long> live = offsets.rows().get(row);
        if (live != null && !positions.keySet().containsAll(live.keySet())) {
            offsets.remove(row);
        }
        reset(row, positions);
    }

    /** Schedules the positions that consumers have picked up for writing, and returns the names of their rows. */
    List<String> releasePickedUp() {
        List<String> released = new ArrayList<>();
        copy.held().forEach((row, queueIds) -> {
            if (!offsets.rows().containsKey(row)) {
                // The topic or group was deleted, and the reset must not apply to a new one of the same name.
                queueIds.forEach(queueId -> offsets.cancelReset(row, queueId));
            }
            List<Integer> pickedUp = new ArrayList<>(queueIds);
            pickedUp.removeIf(queueId -> offsets.isResetPending(row, queueId));
            if (!pickedUp.isEmpty()) {
                pickedUp.forEach(queueIds::remove);
                copy.resend(row, pickedUp);
                released.add(row);
            }
        });
        copy.held().values().removeIf(Set::isEmpty);
        return released;
    }

    /** Cancels the pending resets of some positions, which have since been set to other values. */
    void cancel(String row, Collection<Integer> queueIds) {
        Set<Integer> held = copy.held().getOrDefault(row, new HashSet<>());
        for (int queueId : queueIds) {
            if (held.remove(queueId)) {
                offsets.cancelReset(row, queueId);
            }
        }
    }

    /** Cancels all pending resets. Tidemark still holds them for the next master. */
    void cancelAll() {
        copy.held().forEach((row, queueIds) -> queueIds.forEach(queueId -> offsets.cancelReset(row, queueId)));
        copy.held().clear();
    }
}
