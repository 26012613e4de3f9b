package io.tidemark.cli.plan;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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
        Set<PositionKey> held = new HashSet<>();
        try {
            new PresentOffsets(client, terminal)
                    .find(existing, GroupPosition::held)
                    .forEach(position -> held.add(position.key()));
            for (String group :
                    held.stream().map(key -> RowKey.group(key.row())).collect(Collectors.toSet())) {
                latestKinds(group).forEach((key, kind) -> {
                    if (kind == HistoryEvent.Kind.SET || kind == HistoryEvent.Kind.IMPORT) {
                        held.remove(key);
                    }
                });
            }
        } catch (NoPermissionException | RefusedException e) {
            terminal.say("Could not check which positions a reset holds: " + e.getMessage());
        }
        return held;
    }

    private Map<PositionKey, HistoryEvent.Kind> latestKinds(String group) throws TidemarkException {
        Map<PositionKey, HistoryEvent.Kind> kinds = new HashMap<>();
        for (HistoryEvent newestFirst :
                client.history().events(HistoryQuery.ofGroup(group)).items()) {
            newestFirst.changes().forEach(change -> kinds.putIfAbsent(change.key(), newestFirst.kind()));
        }
        return kinds;
    }
}
