package io.tidemark.cli.account;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark accounts}, a group of commands. */
@Command(name = "accounts", description = "Validates accounts files.")
public final class AccountsCommand {

    private AccountsCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new AccountsCommand()).addSubcommand(new AccountsCheckCommand(terminal));
    }
}
