package io.tidemark.server.access;

import io.tidemark.core.access.Accounts;
import io.tidemark.core.access.AccountsException;
import io.tidemark.core.file.FileBacked;
import io.tidemark.core.file.SecretFile;
import io.tidemark.raft.start.Troubles;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The accounts of a file, which is read anew after it has changed. While it cannot be used, those that were read before
 * count, and the node's troubles say what is wrong with it. Any thread.
 */
final class WatchedAccounts {

    private static final Logger LOG = LoggerFactory.getLogger(WatchedAccounts.class);

    private static final String KEPT = "keeping the previously loaded accounts: ";

    private final Path file;
    private final Troubles troubles;
    private final FileBacked<Accounts, AccountsException> accounts;

    WatchedAccounts(Path file, Troubles troubles) throws AccountsException {
        this.file = file;
        this.troubles = troubles;
        this.accounts = FileBacked.read(List.of(file), () -> read(file));
        tellTroubles();
    }

    Accounts current() {
        return accounts.current();
    }

    /** Reads the file if it has changed, or could not be used before. */
    void refresh() {
        try {
            accounts.refresh();
        } catch (AccountsException e) {
            LOG.warn("{}{}", KEPT, e.getMessage());
        }
        tellTroubles();
    }

    private static Accounts read(Path file) throws AccountsException {
        Accounts accounts = Accounts.read(file);
        accounts.warnings().forEach(LOG::warn);
        SecretFile.exposure(file).ifPresent(LOG::warn);
        LOG.info(
                "{}: accounts={}, requests without a signature are {}",
                file,
                accounts.all().size(),
                accounts.find(Accounts.ANONYMOUS).isPresent() ? "treated as " + Accounts.ANONYMOUS : "rejected");
        return accounts;
    }

    private void tellTroubles() {
        accounts.problem()
                .map(KEPT::concat)
                .or(() -> SecretFile.exposure(file))
                .ifPresentOrElse(trouble -> troubles.report("accounts", trouble), () -> troubles.withdraw("accounts"));
    }
}
