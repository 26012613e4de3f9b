package io.tidemark.cli.plan;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Deletes positions by group or topic. The plan shows the current matches; the leader deletes those that match when it
 * applies the request.
 */
public final class Deletion {

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Servers servers;

    public Deletion(TidemarkClient client, Terminal terminal, Servers servers) {
        this.servers = servers;
        this.client = client;
        this.terminal = terminal;
    }

    /**
     * Prints the matching positions, and deletes them if {@code --execute} was given.
     *
     * @param evenIfEmpty whether to send the request although no position matches, which removes a whole group's claims
     */
    public void carryOut(OffsetSelection selection, PlanOptions plans, ReasonOption reason, boolean evenIfEmpty)
            throws TidemarkException, CommandFailedException, IOException {
        Optional<String> broker = selection.allBrokers() ? Optional.empty() : selection.broker();
        PositionChoice choice = new PositionChoice(selection.group(), selection.topic(), broker, Set.of());
        List<PlannedMove> moves = new PresentOffsets(client, terminal)
                .chosen(choice).stream()
                        .map(position -> PlannedMove.deleting(new Position(position.key(), position.offset())))
                        .toList();
        ChangePlan plan = ChangePlan.of(moves);
        AffectedBrokers brokers = AffectedBrokers.read(client, plan);
        brokers.report(terminal, AffectedBrokers.Change.DELETE);
        UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
        boolean onlyClaims = evenIfEmpty && plan.isEmpty();
        if (onlyClaims) {
            terminal.say("The group has no positions. The deletion removes its claims, if it has any.");
        }
        if (onlyClaims ? plans.approves(terminal) : plans.approves(terminal, plan, brokers)) {
            ChangeAnswer answer = client.operation(reason.text()).delete(selection);
            terminal.say("Deleted " + ChangePlan.count(answer.changed(), "position") + " at revision "
                    + answer.revision() + ".");
            undo.print(answer.revision());
        }
    }
}
