package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.Deletion;
import io.tidemark.cli.plan.GroupSelection;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tidemark groups delete}. */
@Command(
        name = "delete",
        description = {
            "Deletes all offsets of a group, or of the groups that --match and --idle select.",
            "Covers every topic and broker, atomically for each group. A selection leaves out running groups, and one undo covers it. A broker with the broker plug-in deletes its own copy too. "
                    + "Any other broker keeps its copy, and consumers resume from there."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tidemark groups delete billing-canary --execute",
            "  tidemark groups delete --match 'test-*' --idle 30d"
        })
final class GroupsDeleteCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "GROUP", arity = "0..1", description = "The consumer group.")
    private @Nullable String name;

    @Mixin
    private final GroupSelection selection = new GroupSelection();

    @Option(
            names = "--even-if-empty",
            description =
                    "Succeed also if the group has no positions, and remove the claims that Java clients have on it.")
    private boolean evenIfEmpty;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final OperationOptions operations = new OperationOptions();

    GroupsDeleteCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        if ((name != null) == selection.isGiven()) {
            throw new ParameterException(
                    spec.commandLine(), "expected either GROUP, or --match or --idle to select groups");
        }
        try (TidemarkClient client = servers.client()) {
            Deletion deletion = new Deletion(client, terminal, servers, plans);
            if (name != null) {
                deletion.carryOut(OffsetSelection.ofGroup(name).onAllBrokers(), false, operations, evenIfEmpty);
            } else {
                deletion.carryOut(selection.toDelete(client, terminal), operations);
            }
        }
        return ExitCode.DONE;
    }
}
