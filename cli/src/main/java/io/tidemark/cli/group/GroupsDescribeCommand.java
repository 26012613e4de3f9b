package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.history.DeletedGroups;
import io.tidemark.cli.output.ExplainOption;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.PositionRows;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.time.Durations;
import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupLagDescription;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.PositionLag;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark groups describe}. */
@Command(
        name = "describe",
        description = {
            "Shows all offsets of a group, with their status and lag.",
            "Covers every topic and broker, and says whether a recent reset was followed, is waiting or was lost. Exits "
                    + "with code 5 if the group has no offsets."
        },
        footerHeading = "%nExample:%n",
        footer = {"  tidemark groups describe billing", "  tidemark groups describe billing --status stalled --sort lag"
        })
final class GroupsDescribeCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final LagOptions options = new LagOptions();

    @Option(
            names = "--idle",
            paramLabel = "DURATION",
            converter = Durations.Converter.class,
            description = "Only queues whose offsets have not moved for this long, such as 30m or 7d.")
    private @Nullable Duration idle;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final ExplainOption explain = new ExplainOption();

    @Parameters(paramLabel = "GROUP", description = "The consumer group.")
    private String name = "";

    GroupsDescribeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        GroupView view;
        Optional<String> leftOut;
        try (TidemarkClient client = servers.client()) {
            view = GroupView.read(client, name, ReadOptions.linearizable());
            leftOut = SiteReading.leftOut(client);
        }
        GroupDescription group = view.description();
        if (view.lag().isPresent()) {
            printWithLag(group, view.lag().get());
            leftOut.ifPresent(terminal::say);
            return ExitCode.DONE;
        }

        if (!group.positions().isEmpty() || !output.forPeople()) {
            try (PositionRows rows = new PositionRows(output, terminal, group.revision())) {
                for (GroupPosition position : group.positions()) {
                    rows.found(position);
                }
            }
        }
        if (group.positions().isEmpty()) {
            terminal.say("there is no group " + name + " at revision " + group.revision()
                    + ". 'tidemark groups list' shows the groups that have offsets.");
            DeletedGroups.report(servers, terminal, name);
            return ExitCode.NOT_FOUND;
        }
        return ExitCode.DONE;
    }

    private void printWithLag(GroupDescription group, GroupLagDescription lag)
            throws TidemarkException, CommandFailedException, IOException {
        // A queue without an offset is a row only if something is wrong with it.
        Stream<PositionLag> unread =
                lag.queuesWithoutOffset().stream().filter(queue -> queue.cause().isPresent());
        List<PositionLag> selected =
                options.select(Stream.concat(lag.positions().stream(), unread).toList(), idle, servers);
        Map<PositionKey, GroupPosition> positions =
                group.positions().stream().collect(Collectors.toMap(GroupPosition::key, position -> position));
        List<PositionLag> withoutOffset = options.select(lag.queuesWithoutOffset(), idle, servers);
        try (PositionRows rows =
                new PositionRows(output, terminal, group.revision(), LagCells.positionColumns(output))) {
            for (PositionLag position : selected) {
                GroupPosition stored = positions.get(position.key());
                if (stored == null) {
                    rows.missing(position.key(), LagCells.of(output, position));
                } else {
                    rows.found(stored, LagCells.of(output, position));
                }
            }
        }
        GroupNotes notes = new GroupNotes(terminal, servers);
        if (output.forPeople()) {
            notes.total(lag.group(), explain.isGiven());
            notes.followedReset(lag.positions());
            lag.nextSteps().forEach(notes::nextStep);
            notes.unknownLag(selected, lag.positions());
        }
        notes.queuesWithoutOffset(withoutOffset);
        if (output.forPeople() && explain.isGiven() && !selected.isEmpty()) {
            notes.legend();
        }
    }
}
