package io.tidemark.cli.account;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark accounts}, a group of commands. */
@Command(name = "accounts", description = "Checks files of accounts.")
public final class AccountsCommand {

    private AccountsCommand() {}

    /** The group with its commands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new AccountsCommand()).addSubcommand(new AccountsCheckCommand(terminal));
    }
}
