package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The invariant that no offset freezes: once a consumer reads at or beyond a reset's target, Tidemark has released its hold, and has one of
 * the group's offsets, within 30 s of that consumer's next commit or acknowledgement.
 */
final class FrozenOffsets {
    private static final int DEADLINE_MILLIS = 30_000;

    /** What Tidemark owes for one position. */
    private static final class Debt {
        final long sinceMillis;

        /** Null for a POP consumer, whose broker moves the offset. */
        final RunningConsumer.@Nullable Queue reader;

        /** All offsets that have been committed since then. */
        final Set<Long> offsets = new HashSet<>();

        /** False while the reader's commits are from before the reset, so that only the hold must end. */
        boolean hasProgress;

        Debt(long sinceMillis, RunningConsumer.@Nullable Queue reader) {
            this.sinceMillis = sinceMillis;
            this.reader = reader;
        }
    }

    private final World world;
    private final Map<Position, Debt> debts = new HashMap<>();

    FrozenOffsets(World world) {
        this.world = world;
    }

    /**
     * @param reads whether the sender has read at or beyond the target
     * @param isProgress whether the offset counts messages that it has got since then
     */
    void committed(
            Position position, RunningConsumer.@Nullable Queue sender, long offset, boolean reads, boolean isProgress) {
        Debt debt =
                reads ? debts.computeIfAbsent(position, first -> new Debt(world.millis, sender)) : debts.get(position);
        if (debt != null) {
            debt.offsets.add(offset);
            debt.hasProgress |= reads && isProgress;
        }
    }

    /** Reports a new reset, or that Tidemark or the broker is not available. */
    void forgive() {
        debts.clear();
    }

    /** Returns whether a consumer that gives up a queue leaves progress behind that Tidemark does not have yet. */
    boolean left(RunningConsumer.Queue queue) {
        Debt debt = debts.get(queue.position);
        return debt != null && queue.equals(debt.reader) && debts.remove(queue.position, debt) && debt.hasProgress;
    }

    void check() {
        debts.entrySet().removeIf(entry -> {
            Position position = entry.getKey();
            Debt debt = entry.getValue();
            boolean isPaid = !world.tidemark.isHeld(position)
                    && (!debt.hasProgress || debt.offsets.contains(world.tidemark.offset(position)));
            if (!isPaid && world.millis - debt.sinceMillis > DEADLINE_MILLIS) {
                world.fail(new Violation(
                        Violation.Kind.FROZEN,
                        "Tidemark still holds %s, or has %d, 30 s after the commits %s"
                                .formatted(position, world.tidemark.offset(position), debt.offsets)));
            }
            return isPaid;
        });
    }
}
