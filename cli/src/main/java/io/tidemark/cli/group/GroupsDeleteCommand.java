package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.Deletion;
import io.tidemark.cli.plan.GroupSelection;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.GroupLag;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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

    private static final int NAMED_MAX = 10;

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
            description = "Delete a group that has no positions, to remove the claims that Java clients have on it.")
    private boolean evenIfEmpty;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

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
            Deletion deletion = new Deletion(client, terminal, servers);
            if (name != null) {
                deletion.carryOut(OffsetSelection.ofGroup(name).onAllBrokers(), plans, reason, evenIfEmpty);
            } else {
                deletion.carryOut(withoutRunning(selection.require(client)), plans, reason);
            }
        }
        return ExitCode.DONE;
    }

    /** A running group on a quiet topic is idle too, and would skip messages if it restarted without its offsets. */
    private Set<String> withoutRunning(List<GroupLag> groups) {
        Map<Boolean, List<String>> byRunning = groups.stream()
                .collect(Collectors.partitioningBy(
                        GroupsDeleteCommand::mayBeRunning,
                        Collectors.mapping(group -> group.summary().group(), Collectors.toList())));
        List<String> running = byRunning.getOrDefault(true, List.of());
        if (!running.isEmpty()) {
            terminal.say("Left out, because consumers are running or a broker does not report: "
                    + ChangePlan.count(running.size(), "group") + " ("
                    + String.join(", ", running.subList(0, Math.min(NAMED_MAX, running.size())))
                    + (running.size() > NAMED_MAX ? " and more" : "") + "). Delete such a group by its name.");
        }
        return Set.copyOf(byRunning.getOrDefault(false, List.of()));
    }

    /** A broker that reports the lag but no number of consumers has just had their requests, or has a proxy before them. */
    private static boolean mayBeRunning(GroupLag group) {
        boolean isReported =
                group.unknownPositions() == 0 && group.deadLetters().isPresent();
        return group.unknownFor().isPresent()
                || group.consumers().map(online -> online > 0).orElse(isReported);
    }
}
