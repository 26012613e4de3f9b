package io.tidemark.cli.plan;

import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Objection;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.Batches;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks the nodes about a whole plan. They check each request again, but would reject a later batch only after the earlier ones. */
public final class PlanCheck {

    private PlanCheck() {}

    /** Returns the first objection, with the lacking positions of all batches. */
    public static Optional<Objection> objection(Operation operation, Kind kind, ChangePlan plan)
            throws TidemarkException {
        List<PlannedMove> moves = plan.moves();
        List<Objection> objections = new ArrayList<>();
        for (int done = 0; done < moves.size(); ) {
            List<PlannedMove> batch = Batches.next(moves, done, moves.size());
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
}
