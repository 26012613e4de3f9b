package io.tidemark.broker.sync;

import io.tidemark.broker.wire.Row;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges Tidemark's offsets into the broker's table when a master attaches. For each position, the first rule that applies
 * decides:
 *
 * <ol>
 *   <li>A reset, clone or delete made in Tidemark that the table lacks is applied, if {@link Evidence#acceptsChanges}.
 *   <li>A change that the broker made since it became master is kept.
 *   <li>The {@link Decision} applies.
 * </ol>
 *
 * <p>Used once, by one thread.
 */
final class Merge {
    /** The number of positions that may move back without a notice, unless they are most of the table. */
    private static final int REWOUND_MAX = 100;

    private final Context context;
    private final StoredOffsets stored;
    private final Evidence evidence;
    private final long cut;
    private final boolean isRetry;
    private final ServedOffsets served;
    private final Map<String, Row> moved;
    /** By row name, the held queues whose reset was in the broker's table when the broker became master. */
    private final Map<String, Set<Integer>> servedResets = new HashMap<>();

    private final TableCopy copy;
    private final HeldPositions held;

    /** The number of positions for which Tidemark has an offset that the broker has not taken. */
    private int declined;

    private int rewound;
    private int droppedChanges;
    private boolean overruled;
    /** Whether Tidemark has positions that the broker lacks and has not taken. */
    private boolean dropsPositions;

    /**
     * @param cut the end of the log when the broker became master
     * @param baseline the broker's table when it became master; used up by this call
     * @param isRetry whether an earlier merge may have applied the held resets before an internal error
     */
    Merge(
            Context context,
            StoredOffsets stored,
            Evidence evidence,
            long cut,
            TableCopy baseline,
            ServedOffsets served,
            boolean isRetry) {
        this.isRetry = isRetry;
        this.context = context;
        this.stored = stored;
        this.evidence = evidence;
        this.cut = cut;
        this.served = served;
        stored.rows.values().forEach(row -> findServedResets(row, baseline));
        this.moved = baseline.takeChanges();
        this.copy = new TableCopy(context.offsets);
        this.held = new HeldPositions(context.offsets, copy);
    }

    private void findServedResets(Row row, TableCopy baseline) {
        for (int i = 0; i < row.size(); i++) {
            if (row.held(i) && Objects.equals(baseline.get(row.key(), row.queueId(i)), row.offset(i))) {
                servedResets.computeIfAbsent(row.key(), name -> new HashSet<>()).add(row.queueId(i));
            }
        }
    }

    /** Changes the broker's table, and returns Tidemark's content. Their difference remains to be sent. */
    TableCopy run() {
        Set<String> names = new HashSet<>(context.offsets.rows().keySet());
        names.removeIf(name -> !RowNames.isReplicated(name));
        names.addAll(stored.rows.keySet());
        for (String name : names) {
            Row row = stored.rows.get(name);
            Row unseen = evidence.acceptsChanges() ? stored.unseen.get(name) : null;
            if (row != null && copy.putListed(row) && unseen == null && !Rows.hasHeld(row)) {
                continue;
            }
            if (unseen != null && unseen.replace()) {
                Map<Integer, Long> positions = Rows.positions(row);
                positions.replaceAll((queueId, offset) -> resetTarget(name, queueId, offset, true, null));
                served.removeRow(name);
                held.replace(name, positions);
            } else if (row != null) {
                mergeRow(row, Rows.positions(unseen).keySet());
            } else if (wasDeletedByEarlierMaster(name)) {
                context.offsets.remove(name);
            }
        }
        served.prune();
        raiseNotices();
        return copy;
    }

    /** Whether the broker has kept an offset that may be older than Tidemark's, so that it does not descend from that. */
    boolean hasOverruled() {
        return overruled || (declined > 0 && !evidence.isTiedWithLatest());
    }

    /** Whether a row that Tidemark lacks was deleted. It may instead be a row that Tidemark rejected. */
    private boolean wasDeletedByEarlierMaster(String name) {
        return evidence.action == Decision.LOAD
                && evidence.own.merged
                && stored.claim.skipped == 0
                && !moved.containsKey(name)
                && !context.touched.hasAnyOf(name);
    }

    private void mergeRow(Row row, Set<Integer> unseen) {
        String name = row.key();
        Row move = moved.get(name);
        Set<Integer> movedQueues = Rows.positions(move).keySet();
        boolean movedAsAWhole = move != null && move.replace();
        Map<Integer, Long> resets = new TreeMap<>();
        for (int i = 0; i < row.size(); i++) {
            int queueId = row.queueId(i);
            Long own = context.ownOffset(name, queueId);
            boolean isUnseen = unseen.contains(queueId);
            boolean isMoved = movedAsAWhole || movedQueues.contains(queueId) || context.touched.has(name, queueId);
            if (row.held(i) && (isUnseen || isStillPending(name, queueId, row.offset(i), own, isMoved))) {
                long target = resetTarget(name, queueId, row.offset(i), isUnseen || stored.overflowed, own);
                rewound += own != null && own > target ? 1 : 0;
                served.remove(name, queueId);
                resets.put(queueId, target);
                continue;
            }
            if (row.held(i)) {
                // Only a write releases the position.
                copy.resend(name, Collections.singleton(queueId));
                // Without a claim, Tidemark has not recorded whether any master saw the reset.
                droppedChanges += stored.claim.mark == 0 || isRetry ? 1 : 0;
            } else if (isMoved) {
                overruled |= !Objects.equals(own, row.offset(i));
            } else {
                mergePosition(name, queueId, own, row.offset(i), isUnseen);
            }
        }
        held.reset(name, resets);
    }

    /** Whether no consumer has moved on from a reset that an earlier master received. */
    private boolean isStillPending(String name, int queueId, long target, @Nullable Long own, boolean isMoved) {
        if (!evidence.acceptsChanges()) {
            return false;
        }
        if (Objects.equals(own, target)) {
            // Beyond a short log, the offset is lowered only for the consumer that asks.
            return context.log.contains(RowNames.topic(name), queueId, target, cut);
        }
        if (isRetry || stored.overflowed) {
            return !isRetry;
        }
        if (!isMoved
                && (evidence.table == Decision.Table.OLDER || (own == null && evidence.action.takes(null, target)))) {
            return true;
        }
        return evidence.lacksSomeReset()
                && !servedResets.getOrDefault(name, Collections.emptySet()).contains(queueId);
    }

    /** @param recent whether the reset may have been made after the broker became master */
    private long resetTarget(String name, int queueId, long offset, boolean recent, @Nullable Long own) {
        boolean unproven = evidence.log == Decision.Log.SHORT && !Objects.equals(own, offset);
        long bound = unproven ? evidence.provenPosition : recent ? Long.MAX_VALUE : cut;
        return context.log.clamp(RowNames.topic(name), queueId, offset, bound);
    }

    /** @param isUnseen whether a slave or a client wrote Tidemark's offset, which the lineage therefore does not cover */
    private void mergePosition(String name, int queueId, @Nullable Long own, long offset, boolean isUnseen) {
        Long taken = evidence.action == Decision.KEEP ? null : evidence.offsetToTake(name, queueId, own, offset, 0);
        if (taken == null && (isUnseen || stored.overflowed) && evidence.action.takes(own, offset)) {
            taken = context.log.clamp(RowNames.topic(name), queueId, offset, cut);
        }
        if (taken == null) {
            declined += Objects.equals(own, offset) ? 0 : 1;
            dropsPositions |= own == null;
            droppedChanges += own == null && isUnseen ? 1 : 0;
            return;
        }
        rewound += own != null && own > taken ? 1 : 0;
        context.offsets.commit(name, queueId, taken);
        served.lower(name, queueId, taken, Long.MAX_VALUE);
    }

    private void raiseNotices() {
        String positions = " positions=" + copy.positions();
        if (evidence.action == Decision.KEEP) {
            droppedChanges += stored.outdatedRows;
        }
        if (!evidence.acceptsChanges()) {
            droppedChanges +=
                    (int) stored.unseen.values().stream().filter(Rows::isReset).count();
        }
        if (droppedChanges > 0 && context.hasOffsets()) {
            context.notices.raise(Notice.DROPPED_CHANGES, "changes=" + droppedChanges);
        }
        if (rewound > REWOUND_MAX || (rewound > 1 && 2 * rewound > copy.positions())) {
            context.notices.raise(Notice.REWOUND, "rewound=" + rewound + positions);
        }
        boolean dropsImport = evidence.log == Decision.Log.UNCLAIMED && dropsPositions;
        Notice objection = dropsImport ? Notice.OTHER_LOG : evidence.objection();
        if (objection != null && (declined > 0 || (evidence.log != Decision.Log.SAME && copy.positions() > 0))) {
            context.notices.raise(
                    objection, "declined=" + declined + positions + " address=" + context.broker.address());
        }
    }
}
