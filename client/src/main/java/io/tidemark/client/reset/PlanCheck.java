package io.tidemark.client.reset;

import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Objection;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks the nodes about a whole plan. They check each request again, but would reject a later batch only after the earlier ones. */
public final class PlanCheck {

    private PlanCheck() {}

    /** Returns the first objection, with the invalid positions of all batches. */
    public static Optional<Objection> objection(Operation operation, Kind kind, List<PlannedMove> plan)
            throws TidemarkException {
        List<PlannedMove> moves =
                Batches.next(plan, 0, plan.size()).size() == plan.size() ? plan : withGroupsTogether(plan);
        List<Objection> objections = new ArrayList<>();
        for (int done = 0; done < moves.size(); ) {
            List<PlannedMove> batch = withWholeGroups(moves, done);
            Optional<Objection> found = operation.check(kind, PlannedMove.written(batch), PlannedMove.removed(batch));
            if (found.filter(objection -> objection.lacking().isEmpty()).isPresent()) {
                return found;
            }
            found.ifPresent(objections::add);
            done += batch.size();
        }
        List<PositionKey> lacking =
                objections.stream().flatMap(each -> each.lacking().stream()).toList();
        return objections.stream().findFirst().map(first -> new Objection(first.reason(), lacking));
    }

    private static List<PlannedMove> withGroupsTogether(List<PlannedMove> moves) {
        Map<String, List<PlannedMove>> byGroup = new LinkedHashMap<>();
        moves.forEach(move ->
                byGroup.computeIfAbsent(group(move), first -> new ArrayList<>()).add(move));
        return byGroup.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the next batch. A node must see a group on all brokers at once, or it would miss the other batch's brokers. */
    private static List<PlannedMove> withWholeGroups(List<PlannedMove> moves, int from) {
        List<PlannedMove> batch = Batches.next(moves, from, moves.size());
        int size = batch.size();
        while (size > 0
                && from + size < moves.size()
                && group(moves.get(from + size)).equals(group(batch.get(size - 1)))) {
            size--;
        }
        return size == 0 ? batch : batch.subList(0, size);
    }

    private static String group(PlannedMove move) {
        return RowKey.group(move.key().row());
    }
}
