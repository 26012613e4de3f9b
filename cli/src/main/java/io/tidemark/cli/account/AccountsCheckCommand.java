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
import io.tidemark.core.file.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark accounts check}. Asks no node. */
@Command(
        name = "check",
        description = {
            "Checks a file of accounts, without a node, and shows what each may do.",
            "Names each line that is wrong and what was expected there, and shows no secrets."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark accounts check /etc/tidemark/accounts.conf")
final class AccountsCheckCommand implements Callable<Integer> {

    private static final List<String> COLUMNS = List.of("account", "topic", "group", "permission");

    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "The file that accountsPath names, or is to name.")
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
                if (account.grants().isEmpty()) {
                    terminal.say(account.name() + " may see no offsets: it has no entry " + account.name()
                            + ".TOPIC@GROUP=PERMISSION");
                }
                for (AccountLimit limit : AccountLimit.values()) {
                    account.limit(limit)
                            .ifPresent(most -> terminal.say(account.name() + " has a limit of its own: " + limit.key()
                                    + '=' + most + (most == 0 ? ", which is none" : "")));
                }
            }
        }
        return ExitCode.DONE;
    }
}
