package io.tidemark.cli.plan;

import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The changes that a command would make. The plan is based on a read, so it does not reflect later commits. */
public final class ChangePlan {

    private final List<PlannedMove> moves;

    /** Number of positions whose offset does not change, whether or not they are among the moves. */
    private final long unchanged;

    private final ToLongFunction<PlannedMove> messages;

    /** The verb for the messages that a move forward passes. */
    private final String passes;

    private ChangePlan(List<PlannedMove> moves, long unchanged) {
        this(moves, unchanged, move -> Objects.requireNonNullElse(move.difference(), 0L), "skips");
    }

    private ChangePlan(List<PlannedMove> moves, long unchanged, ToLongFunction<PlannedMove> messages, String passes) {
        this.passes = passes;
        this.messages = messages;
        this.moves = List.copyOf(moves);
        this.unchanged = unchanged;
    }

    /** Creates a plan that skips positions already at their target offset, and only counts them. */
    public static ChangePlan of(List<PlannedMove> moves) {
        List<PlannedMove> changing = moves.stream().filter(PlannedMove::changes).toList();
        return new ChangePlan(changing, moves.size() - changing.size());
    }

    /** Creates a plan that keeps every move, for a reset, which also holds unchanged positions. */
    public static ChangePlan ofEvery(List<PlannedMove> moves) {
        return new ChangePlan(
                moves, moves.stream().filter(move -> !move.changes()).count());
    }

    /** Returns the same plan with only some of its moves, all of which change their offsets. */
    public ChangePlan keeping(List<PlannedMove> kept) {
        return kept.size() == moves.size() ? this : new ChangePlan(kept, unchanged);
    }

    /** Returns the same plan, which counts only the messages that its queues have. */
    public ChangePlan within(QueueBounds bounds) {
        return new ChangePlan(moves, unchanged, bounds::messages, passes);
    }

    /** Returns the same plan for an undo, which moves a group forward only to where it has been before. */
    public ChangePlan asUndo() {
        return new ChangePlan(moves, unchanged, messages, "ends the replay of");
    }

    /** Returns the moves to execute. */
    public List<PlannedMove> moves() {
        return moves;
    }

    /** Returns the moves that go backwards. */
    public List<PlannedMove> backwards() {
        return moves.stream().filter(PlannedMove::isBackwards).toList();
    }

    /** Returns whether there is nothing to do. */
    public boolean isEmpty() {
        return moves.isEmpty();
    }

    /** Returns the target positions. The plan must not contain deletions. */
    public List<Position> wanted() {
        return moves.stream().map(PlannedMove::wanted).toList();
    }

    /** Returns a one-line summary, such as {@code 7 positions: 1 new, 1 forwards, 1 backwards, 4 unchanged}. */
    public String summary() {
        long created = moves.stream().filter(PlannedMove::isNew).count();
        long deleted = moves.stream().filter(PlannedMove::isDeletion).count();
        long backwards = backwards().size();
        long changing = moves.stream().filter(PlannedMove::changes).count();
        List<String> parts = new ArrayList<>();
        add(parts, created, "new");
        add(parts, changing - created - deleted - backwards, "forwards");
        add(parts, backwards, "backwards");
        add(parts, deleted, "deleted");
        add(parts, unchanged, "unchanged");
        return count(changing + unchanged, "position") + (parts.isEmpty() ? "" : ": " + String.join(", ", parts));
    }

    /** Returns a sentence that counts the messages between the old and the new offsets, or empty if there are none. */
    public Optional<String> effectOnMessages() {
        long skipped = 0;
        long repeated = 0;
        for (PlannedMove move : moves) {
            long difference = messages.applyAsLong(move);
            skipped += Math.min(Math.max(0, difference), Long.MAX_VALUE - skipped);
            repeated += Math.min(Math.max(0, -difference), Long.MAX_VALUE - repeated);
        }
        List<String> parts = new ArrayList<>();
        if (skipped > 0) {
            parts.add(passes + " " + count(skipped, "message"));
        }
        if (repeated > 0) {
            parts.add("repeats " + count(repeated, "message"));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of("This " + String.join(" and ", parts) + ".");
    }

    private static void add(List<String> parts, long count, String what) {
        if (count > 0) {
            parts.add(String.format(Locale.ROOT, "%,d %s", count, what));
        }
    }

    /** Formats a position for a message. */
    public static String name(PositionKey key) {
        return key.row() + " queue " + key.queueId();
    }

    /** Formats the first positions for a message, and counts the rest. */
    public static String names(List<PositionKey> keys, int namedMax) {
        String named = keys.stream().limit(namedMax).map(ChangePlan::name).collect(Collectors.joining(", "));
        int more = keys.size() - namedMax;
        return more <= 0 ? named : named + String.format(Locale.ROOT, " and %,d more", more);
    }

    /** Formats a count with its noun: {@code 1 position}, {@code 2 positions}. */
    public static String count(long number, String what) {
        return String.format(Locale.ROOT, "%,d %s%s", number, what, number == 1 ? "" : "s");
    }
}
