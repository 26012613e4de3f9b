package io.tidemark.cli.bookmark;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.Bookmark;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark bookmarks delete}. */
@Command(
        name = "delete",
        description = {"Deletes a bookmark.", "No group's offsets change. The deletion cannot be undone."},
        footerHeading = "%nExample:%n",
        footer = "  tidemark bookmarks delete before-release-42 --execute")
final class BookmarksDeleteCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "NAME", description = "The bookmark's name.")
    private String name = "";

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Fail unless the bookmark is of this group alone.")
    private Optional<String> group = Optional.empty();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    BookmarksDeleteCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        try (TidemarkClient client = servers.client()) {
            Bookmark bookmark = SavedPositions.find(client, name, group);
            if (group.isPresent() && !bookmark.group().equals(group)) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the bookmark " + name + " covers all groups, not only " + group.get()
                                + ". To delete the whole bookmark, leave out --group. Nothing was changed.");
            }
            BookmarkRows.print(terminal, plans.output(), List.of(bookmark));
            terminal.say("Deleting a bookmark cannot be undone.");
            if (plans.approves(terminal)) {
                ChangeAnswer response = client.bookmarks().delete(name, group, reason.text());
                plans.result().applied(response.revision());
                terminal.say("Deleted the bookmark " + name + " at revision " + response.revision() + ".");
            }
        }
        return ExitCode.DONE;
    }
}
