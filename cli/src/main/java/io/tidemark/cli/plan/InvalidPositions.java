package io.tidemark.cli.plan;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Objection;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlanCheck;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The option that leaves the positions that the nodes would reject out of a plan. */
public final class InvalidPositions {

    private static final int NAMED_MAX = 10;

    @Option(
            names = "--skip-invalid",
            description =
                    "Leave out the positions that the nodes would reject, and a file's invalid entries, and change the rest.")
    private boolean skips;

    public boolean areSkipped() {
        return skips;
    }

    /** Returns the moves to plan, and names those that it leaves out. */
    public List<PlannedMove> filter(List<PlannedMove> moves, Operation operation, Kind kind, Terminal terminal)
            throws TidemarkException {
        Objection objection =
                skips ? PlanCheck.objection(operation, kind, moves).orElse(null) : null;
        if (objection == null || objection.lacking().isEmpty()) {
            return moves;
        }
        terminal.say("Left out as invalid: " + named(objection.lacking()) + ". The first cause: " + objection.reason()
                + ".");
        Set<PositionKey> leftOut = Set.copyOf(objection.lacking());
        return moves.stream().filter(move -> !leftOut.contains(move.key())).toList();
    }

    /** Returns the nodes' objection to a plan, or "", and offers this option if the plan has other positions. */
    public static String objection(AffectedBrokers brokers, ChangePlan plan) {
        return brokers.lacking().isEmpty()
                        || brokers.lacking().size() == plan.moves().size()
                ? brokers.objection()
                : brokers.objection() + ". To change the others without " + named(brokers.lacking())
                        + ", add --skip-invalid.";
    }

    private static String named(List<PositionKey> keys) {
        return ChangePlan.count(keys.size(), "position") + " (" + ChangePlan.names(keys, NAMED_MAX) + ")";
    }
}
