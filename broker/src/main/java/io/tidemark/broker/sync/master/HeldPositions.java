package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.OwnStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Passes the resets that Tidemark holds to {@link Resets}, and keeps their positions out of all writes, which would release them, for as long
 * as that needs the hold. Also collects the changes that the broker could not apply. Not thread-safe.
 */
final class HeldPositions {
    private final OwnStore store;
    private final Resets resets;
    private final TableCopy copy;
    private final boolean isLoad;

    /** The rows and queues with a failed change that no notice has named yet. */
    private final SortedSet<String> failed = new TreeSet<>();

    HeldPositions(OwnStore store, Resets resets, TableCopy copy, boolean isLoad) {
        this.store = store;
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
        for (int queueId : isLoad ? resets.load(row, positions) : resets.apply(row, positions)) {
            failed.add(row + '/' + queueId);
        }
        keep(row, positions.keySet());
        List<Integer> lowered = new ArrayList<>(positions.keySet());
        lowered.removeIf(queueId -> Objects.equals(positions.get(queueId), copy.get(row, queueId)));
        copy.resend(row, lowered);
    }

    /** Keeps positions out of the writes until their resets need no hold any more. */
    void keep(String row, Set<Integer> queueIds) {
        copy.held().computeIfAbsent(row, name -> new HashSet<>()).addAll(queueIds);
    }

    /**
     * Resets a row to exactly these positions. The row is removed first only if it has other positions, because a query in
     * between would find no offset.
     */
    void replace(String row, Map<Integer, Long> positions) {
        boolean fits = store.attempts.run("deleting a row", () -> {
            Map<Integer, Long> live = store.offsets.rows().get(row);
            if (live != null && !positions.keySet().containsAll(live.keySet())) {
                resets.cancel(row);
                store.offsets.remove(row);
            }
        });
        if (fits) {
            reset(row, positions);
        } else {
            fail(row, positions);
        }
    }

    /** Gives up the clone or delete of a row. The broker's own row replaces Tidemark's. */
    void fail(String row, Map<Integer, Long> targets) {
        failed.add(row);
        targets.forEach((queueId, target) -> resets.fail(row, queueId, target));
        copy.resendRow(row);
    }

    /** Gives up the change of a position. The broker's own offset replaces Tidemark's. */
    void fail(String row, int queueId, long target) {
        failed.add(row + '/' + queueId);
        resets.fail(row, queueId, target);
        keep(row, Collections.singleton(queueId));
    }

    /** Raises one notice for the changes that have failed since the last call. */
    void reportFailures(Notices notices) {
        notices.raiseFor(Notice.FAILED_CHANGES, failed);
        failed.clear();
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
