package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.connect.WatchOption;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.GroupSelection;
import io.tidemark.client.GroupFilter;
import io.tidemark.client.GroupLag;
import io.tidemark.client.GroupSummary;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark groups list}. */
@Command(
        name = "list",
        description =
                "Shows the consumer groups that have offsets, with their status, lag and totals over all brokers.",
        footerHeading = "%nExample:%n",
        footer = {"  tidemark groups list --sort lag", "  tidemark groups list --status stalled,stopped --output json"})
final class GroupsListCommand implements Callable<Integer> {

    private static final List<String> COLUMNS =
            List.of("group", "topics", "positions", "brokers", "moved", "committed");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final GroupSelection selection = new GroupSelection();

    @Mixin
    private final LagOptions options = new LagOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WatchOption watch = new WatchOption();

    GroupsListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        GroupFilter filter = options.groupFilter();
        try (TidemarkClient client = servers.client()) {
            return watch.show(terminal, () -> read(client, filter));
        }
    }

    private WatchOption.Print read(TidemarkClient client, GroupFilter filter) throws TidemarkException {
        List<GroupLag> groups = selection.list(client, terminal, filter).stream()
                .filter(group -> options.admits(ShownStatus.of(group)))
                .toList();
        Optional<String> leftOut = SiteReading.leftOut(client);
        return () -> printWithLag(groups, leftOut);
    }

    private int printWithLag(List<GroupLag> groups, Optional<String> leftOut) throws IOException {
        List<String> columns = Stream.concat(COLUMNS.stream(), LagCells.groupColumns(output).stream())
                .toList();
        try (RowPrinter rows = output.rows(terminal, columns)) {
            for (GroupLag group : groups) {
                List<@Nullable Object> cells = cells(group.summary());
                cells.addAll(LagCells.of(output, group));
                rows.row(cells.toArray());
            }
        }
        if (output.forPeople()
                && !groups.isEmpty()
                && groups.stream().allMatch(group -> group.lag().isEmpty())) {
            terminal.say(LagCells.UNKNOWN);
        }
        leftOut.ifPresent(terminal::say);
        long partial = groups.stream()
                .filter(group -> group.lag().isPresent() && group.unknownPositions() > 0)
                .count();
        if (partial > 0) {
            terminal.say("The lag of " + ChangePlan.count(partial, "group") + " leaves out queues that no broker has"
                    + " reported. 'tidemark groups describe' shows which.");
        }
        return ExitCode.DONE;
    }

    private static List<@Nullable Object> cells(GroupSummary group) {
        return new ArrayList<>(Arrays.<@Nullable Object>asList(
                group.group(),
                group.topics(),
                group.positions(),
                group.brokers(),
                group.lastMove().map(Instant::toString).orElse(null),
                group.lastCommit().map(Instant::toString).orElse(null)));
    }
}
