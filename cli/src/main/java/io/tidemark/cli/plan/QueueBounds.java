package io.tidemark.cli.plan;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.PositionLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts the messages that planned moves skip or repeat, going by the latest reports of the attached brokers. */
public final class QueueBounds {

    /** Each group costs one read. */
    private static final int GROUPS_MAX = 100;

    private static final int NAMED_MAX = 10;

    private final Terminal terminal;
    private final List<PlannedMove> moves;
    private final Map<PositionKey, PositionLag> queues = new HashMap<>();

    /** Reads the queues. A read that fails is reported, and never prevents the change. */
    public QueueBounds(TidemarkClient client, Terminal terminal, AffectedBrokers brokers, ChangePlan plan) {
        this.terminal = terminal;
        moves = plan.moves().stream()
                .filter(move -> move.to() != null && brokers.isAttached(move.key()))
                .toList();
        try {
            for (String group : groups(moves)) {
                client.lag().group(group).stream()
                        .flatMap(found -> found.positions().stream())
                        .filter(position -> position.queueEnd().isPresent())
                        .forEach(position -> queues.put(position.key(), position));
            }
        } catch (TidemarkException e) {
            terminal.say("The counts of messages come from the offsets alone, because the queues could not be read:  "
                    + e.getMessage());
        }
    }

    /** Returns a move's difference in the messages that its queue has. */
    long messages(PlannedMove move) {
        PositionLag queue = queues.get(move.key());
        Long difference = move.difference();
        if (queue == null || difference == null) {
            return Objects.requireNonNullElse(difference, 0L);
        }
        long to = move.wanted().offset();
        return inside(to, queue) - inside(to - difference, queue);
    }

    private static long inside(long offset, PositionLag queue) {
        return Math.max(queue.queueStart().orElse(0L), Math.min(offset, end(queue)));
    }

    /** A report is a few seconds old, so the consumer may already be past the reported end. */
    private static long end(PositionLag queue) {
        return Math.max(queue.queueEnd().orElseThrow(), queue.held() ? 0 : queue.offset());
    }

    /** Names the messages that a replay cannot deliver any more, and explains those that it delivers besides. */
    public void report(Terminal explanations) {
        List<PositionKey> expired = moves.stream()
                .filter(move -> isBeforeStart(move, queues.get(move.key())))
                .map(PlannedMove::key)
                .toList();
        if (!expired.isEmpty()) {
            terminal.say(
                    "The broker has deleted the messages at the new offset, so the group continues at the queue's start: "
                            + ChangePlan.count(expired.size(), "position") + " (" + ChangePlan.names(expired, NAMED_MAX)
                            + ").");
        }
        long repeats = moves.stream()
                .mapToLong(move -> furtherRepeats(move, queues.get(move.key())))
                .sum();
        if (repeats > 0) {
            explanations.say("Running consumers have read " + ChangePlan.count(repeats, "message")
                    + " after the new offsets that they have not committed. They get those again, too.");
        }
    }

    /** Returns the messages that a move repeats beyond those between the old and the new offset. */
    private static long furtherRepeats(PlannedMove move, @Nullable PositionLag queue) {
        return queue == null
                ? 0
                : Math.max(
                        0,
                        queue.uncommitted().orElse(0L)
                                - Math.max(0, move.wanted().offset() - queue.offset()));
    }

    private static List<String> groups(List<PlannedMove> moves) {
        return moves.stream()
                .map(move -> RowKey.group(move.key().row()))
                .distinct()
                .limit(GROUPS_MAX)
                .toList();
    }

    private static boolean isBeforeStart(PlannedMove move, @Nullable PositionLag queue) {
        return queue != null && move.wanted().offset() < queue.queueStart().orElse(0L);
    }
}
