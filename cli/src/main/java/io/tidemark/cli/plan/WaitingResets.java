package io.tidemark.cli.plan;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.OffsetChange;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the resets that an import must not replace. A set or an import holds its positions as a reset does, so only the history knows
 * which command has left a hold.
 */
public final class WaitingResets {

    private final TidemarkClient client;
    private final Terminal terminal;

    public WaitingResets(TidemarkClient client, Terminal terminal) {
        this.client = client;
        this.terminal = terminal;
    }

    /** Returns a plan's held positions, except those that are known to be held by a set or an import. */
    public Set<PositionKey> among(ChangePlan plan) throws TidemarkException {
        List<PositionKey> existing = plan.moves().stream()
                .filter(move -> !move.isNew())
                .map(PlannedMove::key)
                .toList();
        Set<PositionKey> undecided = new HashSet<>();
        Set<PositionKey> ofResets = new HashSet<>();
        Predicate<HistoryEvent> decide = newestFirst -> {
            boolean isReset =
                    newestFirst.kind() != HistoryEvent.Kind.SET && newestFirst.kind() != HistoryEvent.Kind.IMPORT;
            for (OffsetChange change : newestFirst.changes()) {
                if (undecided.remove(change.key()) && isReset) {
                    ofResets.add(change.key());
                }
            }
            return !undecided.isEmpty();
        };
        try {
            new PresentOffsets(client, terminal).find(existing, position -> {
                if (position.held()) {
                    undecided.add(position.key());
                }
            });
            for (HistoryQuery query : queries(undecided)) {
                client.history().visitEvents(query, decide);
            }
        } catch (NoPermissionException | RefusedException e) {
            terminal.say("Could not check which positions a reset holds: " + e.getMessage());
        }
        ofResets.addAll(undecided);
        return ofResets;
    }

    private static List<HistoryQuery> queries(Set<PositionKey> keys) {
        List<HistoryQuery> ofEach = keys.stream()
                .map(key -> RowKey.group(key.row()))
                .distinct()
                .limit(PresentOffsets.GROUPS_MAX + 1)
                .map(HistoryQuery::ofGroup)
                .toList();
        return ofEach.size() > PresentOffsets.GROUPS_MAX ? List.of(HistoryQuery.ofAllGroups()) : ofEach;
    }
}
