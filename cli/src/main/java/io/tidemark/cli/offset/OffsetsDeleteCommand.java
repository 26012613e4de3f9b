package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.Deletion;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark offsets delete}. */
@Command(
        name = "delete",
        description = {
            "Deletes the offsets of a group, of a topic, or of a group in a topic.",
            "The deletion is atomic. --topic without --group covers all groups. A broker with the broker "
                    + "plug-in deletes its own copy too. Any other broker keeps its copy, and consumers resume from there."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark offsets delete --topic orders-old --all-brokers --execute")
final class OffsetsDeleteCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final NameOptions names = new NameOptions();

    @Mixin
    private final AllBrokersOption allBrokers = new AllBrokersOption();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final OperationOptions operations = new OperationOptions();

    OffsetsDeleteCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        names.require(names.group().isPresent() || names.topic().isPresent(), "--group or --topic is missing");
        Optional<String> broker = allBrokers.chosen(names, servers);
        OffsetSelection selection = new OffsetSelection(names.group(), names.topic(), broker, broker.isEmpty());
        try (TidemarkClient client = servers.client()) {
            if (allBrokers.isDefaulted(names)) {
                PositionChoice choice = new PositionChoice(names.group(), names.topic(), broker, Set.of());
                OtherBrokers others = OtherBrokers.read(new PresentOffsets(client, terminal), choice);
                if (!others.substitutes().isEmpty()) {
                    others.report(terminal, OtherBrokers.INCLUDE);
                    throw new CommandFailedException(
                            ExitCode.NOT_FOUND, "the default broker has no matching position. Nothing was deleted.");
                }
            }
            new Deletion(client, terminal, servers, plans)
                    .carryOut(selection, names.broker().isPresent(), operations, false);
        }
        return ExitCode.DONE;
    }
}
