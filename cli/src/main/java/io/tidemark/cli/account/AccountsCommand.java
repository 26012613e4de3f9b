package io.tidemark.cli.account;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark accounts}, a group of commands. */
@Command(name = "accounts", description = "Validates accounts files.")
public final class AccountsCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(new AccountsCheckCommand(terminal));
    }
}
