package io.tidemark.client.reset;

import io.tidemark.client.History;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.OffsetChange;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** The moves that return an operation's positions to their earlier offsets, and what has moved since the operation. */
public final class UndoPlan {

    private static final long ABSENT = -1;

    /** The positions that the operation has changed in the end, in order, with their offsets before and after it. */
    private final List<PositionKey> keys = new ArrayList<>();

    private final long[] before;
    private final long[] after;

    /** Where the last lookup ended. A plan looks its moves up in order, so most lookups need no search. */
    private int found;

    private final long revision;
    private final HistoryResult<HistoryEvent> operation;

    /** @param operation the result of {@link History#operation} for the revision */
    public UndoPlan(long revision, HistoryResult<HistoryEvent> operation) {
        this.revision = revision;
        this.operation = operation;
        List<OffsetChange> changes = new ArrayList<>();
        entries().forEach(event -> changes.addAll(event.changes()));
        changes.sort(Comparator.comparing(OffsetChange::key));
        before = new long[changes.size()];
        after = new long[changes.size()];
        for (int first = 0, end = 0; first < changes.size(); first = end) {
            PositionKey key = changes.get(first).key();
            while (end < changes.size() && changes.get(end).key().equals(key)) {
                end++;
            }
            before[keys.size()] = changes.get(first).before().orElse(ABSENT);
            after[keys.size()] = changes.get(end - 1).after().orElse(ABSENT);
            // Restoring a position that the operation left as it was would only revert its consumer's progress.
            if (before[keys.size()] != after[keys.size()]) {
                keys.add(key);
            }
        }
    }

    /** Returns the inverse of the operation, as if nothing had moved since. */
    public List<PlannedMove> inverse() {
        return new AbstractList<>() {
            @Override
            public PlannedMove get(int i) {
                return new PlannedMove(keys.get(i), offset(after[i]), offset(before[i]));
            }

            @Override
            public int size() {
                return keys.size();
            }
        };
    }

    /** Returns the offset that the operation gave to a move's position, or null if it removed the position. */
    public @Nullable Long written(PlannedMove move) {
        int next = found + 1;
        int at = next < keys.size() && keys.get(next).equals(move.key())
                ? next
                : Collections.binarySearch(keys, move.key());
        found = Objects.checkIndex(at, keys.size());
        return offset(after[at]);
    }

    private static @Nullable Long offset(long offset) {
        return offset == ABSENT ? null : offset;
    }

    /** Returns whether a move from the current offset would discard a later change of its position. */
    public boolean movedSince(PlannedMove move) {
        return move.changes() && !Objects.equals(move.from(), written(move));
    }

    /** Returns the operation's batches, oldest first. */
    public List<HistoryEvent> entries() {
        return operation.items();
    }

    /** Returns why the revision cannot be undone. */
    public Optional<String> obstacle() {
        if (entries().isEmpty()) {
            return Optional.of("the history has no change at revision " + revision
                    + (operation.complete()
                            ? ". That revision is an ordinary commit, or is yet to come."
                            : ", where the history has a gap or has not begun. Try another node with --server, or restore the offsets from a backup.")
                    + " 'tidemark offsets history --group GROUP' lists the changes.");
        }
        String obstacle = switch (entries().get(0).kind()) {
            case SET, RESET, IMPORT, DELETE, CLONE, UNDO -> "";
            case BOOKMARK -> "changed a bookmark, not offsets. See 'tidemark bookmarks --help'.";
            case CLAIM -> "changed a claim, not offsets.";
            case OTHER -> "is a kind of change that this release does not know. Use a newer tidemark command.";
            case REWIND ->
                "is a backward move by a consumer or broker, or a topic's deletion, and undoing it could skip messages."
                        + " 'tidemark offsets history' shows the old offsets, for 'offsets reset --to-offset'.";
        };
        return obstacle.isEmpty()
                ? Optional.empty()
                : Optional.of("revision " + revision + " " + obstacle + " Nothing was changed.");
    }

    /** Returns what the history lacks of the operation. */
    public Optional<String> shortfall() {
        long listed =
                entries().stream().mapToLong(event -> event.changes().size()).sum();
        long total = entries().stream().mapToLong(HistoryEvent::positions).sum();
        if (listed < total) {
            return Optional.of(String.format(
                    Locale.ROOT,
                    "the change has %,d positions, but the history has only %d of them. A backup can restore the others.",
                    total,
                    listed));
        }
        return operation.complete()
                ? Optional.empty()
                : Optional.of(
                        operation.describeGap("around revision " + revision) + " Parts of the change may be missing.");
    }

    /** Returns the operation with which to {@linkplain PlanCheck check} the undo. */
    public Operation toCheck(Operation undoing) {
        return undoing.undoing(revision).withOffsetsAsOf(entries().get(0).time());
    }

    /**
     * Applies moves as the undo, and returns the revision of the last batch.
     *
     * @param applied gets each batch and its revision
     */
    public long restore(Operation undoing, List<PlannedMove> moves, ObjLongConsumer<List<PlannedMove>> applied)
            throws TidemarkException {
        long last = 0;
        for (int done = 0; done < moves.size(); ) {
            // As many as fit one log entry, so that an undo is atomic if it can be.
            List<PlannedMove> batch = Batches.next(moves, done, moves.size());
            last = undoing.restore(revision, PlannedMove.written(batch), PlannedMove.removed(batch))
                    .revision();
            applied.accept(batch, last);
            done += batch.size();
        }
        return last;
    }
}
