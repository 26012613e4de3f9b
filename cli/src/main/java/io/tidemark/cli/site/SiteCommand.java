package io.tidemark.cli.site;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark site}, a group of commands. */
@Command(
        name = "site",
        hidden = true,
        description = "Steps of a node's install script. They may change in any release.")
public final class SiteCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(
                new AddressCommand(terminal),
                new CheckRestartCommand(terminal),
                new GetCommand(terminal),
                new SettingsCommand());
    }
}
