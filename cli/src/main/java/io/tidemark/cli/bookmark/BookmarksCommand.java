package io.tidemark.cli.bookmark;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark bookmarks}, a group of commands. */
@Command(name = "bookmarks", description = "Saves, shows and deletes named copies of offsets, which never expire.")
public final class BookmarksCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(
                new BookmarksCreateCommand(terminal),
                new BookmarksListCommand(terminal),
                new BookmarksDeleteCommand(terminal));
    }
}
