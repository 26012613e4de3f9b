package io.tidemark.cli.bookmark;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.history.TopicDeletions;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.client.Bookmark;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark bookmarks list}. */
@Command(
        name = "list",
        description = "Shows the bookmarks, or the offsets in one bookmark.",
        footerHeading = "%nExample:%n",
        footer = {"  tidemark bookmarks list", "  tidemark bookmarks list before-release-42 --group billing"})
final class BookmarksListCommand implements Callable<Integer> {

    private static final List<String> POSITION_COLUMNS = List.of("broker", "topic", "group", "queueId", "offset");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Show this bookmark's offsets.")
    private @Nullable String name;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description =
                    "Show only the bookmarks of this group or of all groups; with NAME, only this group's offsets.")
    private Optional<String> group = Optional.empty();

    @Mixin
    private final OutputOption output = new OutputOption();

    BookmarksListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        try (TidemarkClient client = servers.client()) {
            if (name == null) {
                BookmarkRows.print(terminal, output, SavedPositions.list(client, group));
            } else {
                PositionChoice choice = new PositionChoice(group, Optional.empty(), Optional.empty(), Set.of());
                Bookmark bookmark = SavedPositions.find(client, name, group);
                List<Position> positions = SavedPositions.read(client, bookmark, choice);
                print(TopicDeletions.since(client.history(), terminal, bookmark)
                        .toShow(positions, Position::key, output.format()));
            }
        }
        return ExitCode.DONE;
    }

    private void print(List<Position> positions) throws IOException {
        try (RowPrinter rows = output.rows(terminal, POSITION_COLUMNS)) {
            for (Position position : positions) {
                String row = position.key().row();
                rows.row(
                        RowKey.broker(row),
                        RowKey.topic(row),
                        RowKey.group(row),
                        position.key().queueId(),
                        position.offset());
            }
        }
    }
}
