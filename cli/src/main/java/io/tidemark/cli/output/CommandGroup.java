package io.tidemark.cli.output;

import java.util.List;

/** A command that only has subcommands. */
public interface CommandGroup {

    /** Creates the subcommands, in the order of the help. */
    List<Object> subcommands(Terminal terminal);
}
