package io.tidemark.cli.account;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.access.Account;
import io.tidemark.core.access.AccountLimit;
import io.tidemark.core.access.Accounts;
import io.tidemark.core.access.AccountsException;
import io.tidemark.core.access.Grant;
import io.tidemark.core.access.NamePattern;
import io.tidemark.core.file.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark accounts check}. Contacts no node. */
@Command(
        name = "check",
        description = {
            "Validates an accounts file offline and shows each account's permissions.",
            "Reports each invalid line and what was expected there. Never prints secrets."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark accounts check /etc/tidemark/accounts.conf")
final class AccountsCheckCommand implements Callable<Integer> {

    private static final List<String> COLUMNS = List.of("account", "topic", "group", "permission");

    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "The accounts file (the accountsPath setting of a node).")
    private Path file = Path.of("");

    @Mixin
    private final OutputOption output = new OutputOption();

    AccountsCheckCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Accounts accounts;
        try {
            accounts = Accounts.read(file);
        } catch (AccountsException e) {
            e.problems().forEach(terminal::say);
            return ExitCode.FAILED;
        }
        accounts.warnings().forEach(terminal::say);
        SecretFile.exposure(file).ifPresent(terminal::say);
        try (RowPrinter rows = output.rows(terminal, COLUMNS)) {
            for (Account account : accounts.all()) {
                for (Grant grant : account.grants()) {
                    rows.row(
                            account.name(),
                            grant.topic().toString(),
                            grant.group().toString(),
                            grant.permission().name());
                }
                if (!account.brokers().isEmpty()) {
                    terminal.say(account.name()
                            + " may read and write all offsets of these brokers through the broker plug-in: "
                            + account.brokers().stream()
                                    .map(NamePattern::toString)
                                    .collect(Collectors.joining(", ")));
                } else if (account.grants().isEmpty()) {
                    terminal.say(account.name() + " cannot read any offsets: it has no entry " + account.name()
                            + ".TOPIC@GROUP=PERMISSION");
                }
                for (AccountLimit limit : AccountLimit.values()) {
                    account.limit(limit)
                            .ifPresent(most -> terminal.say(account.name() + " has its own limit: " + limit.key() + '='
                                    + most + (most == 0 ? " (unlimited)" : "")));
                }
            }
        }
        return ExitCode.DONE;
    }
}
