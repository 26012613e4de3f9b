package io.tidemark.cli.offset;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark offsets}, a group of commands. */
@Command(name = "offsets", description = "Shows offsets and their history; changes, exports and imports them.")
public final class OffsetsCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(
                new OffsetsGetCommand(terminal),
                new OffsetsHistoryCommand(terminal),
                new OffsetsWatchCommand(terminal),
                new OffsetsSetCommand(terminal),
                new OffsetsResetCommand(terminal),
                new OffsetsDeleteCommand(terminal),
                new OffsetsExportCommand(terminal),
                new OffsetsImportCommand(terminal));
    }
}
