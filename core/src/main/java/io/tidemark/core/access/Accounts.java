package io.tidemark.core.access;

import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestSigner;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All accounts of a file. Immutable. */
public final class Accounts {

    /** Stands for an account in requests without a signature. */
    public static final String ANONYMOUS = "anonymous";

    /**
     * Checks the signatures of accounts that do not exist, so that they take as long as wrong ones of those that do.
     */
    private static final Account NOBODY =
            new Account("", List.of(new RequestSigner("nobody knows it")), List.of(), Map.of());

    private final Map<String, Account> byName;
    private final List<String> warnings;

    /** @param byName in the order of the file */
    Accounts(Map<String, Account> byName, List<String> warnings) {
        this.warnings = List.copyOf(warnings);
        this.byName = byName;
    }

    /** Reads a file, whose form is told in docs/security.md. */
    public static Accounts read(Path file) throws AccountsException {
        return new AccountsFile(file).read();
    }

    /** Returns a line for each entry that was accepted but should be corrected. No line contains a secret. */
    public List<String> warnings() {
        return warnings;
    }

    /** In the order of the file. */
    public Collection<Account> all() {
        return byName.values();
    }

    public Optional<Account> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Whether there is such an account, and the request has its signature. */
    public boolean hasSigned(String name, RemotingCommand request) {
        Account account = byName.getOrDefault(name, NOBODY);
        return account.hasSigned(request) && account != NOBODY;
    }
}
