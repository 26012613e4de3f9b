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

    /** The account name used for unsigned requests. */
    public static final String ANONYMOUS = "anonymous";

    /** A dummy account for unknown names, so that rejecting them takes as long as rejecting a wrong signature. */
    private static final Account NOBODY =
            new Account("", List.of(new RequestSigner("nobody knows it")), List.of(), List.of(), List.of(), Map.of());

    private final Map<String, Account> byName;
    private final List<String> warnings;

    /** @param byName in the order of the file */
    Accounts(Map<String, Account> byName, List<String> warnings) {
        this.warnings = List.copyOf(warnings);
        this.byName = byName;
    }

    /** Reads an accounts file in the format described in docs/operating/accounts.md. */
    public static Accounts read(Path file) throws AccountsException {
        return new AccountsFile(file).read();
    }

    /** Returns a line for each entry that was accepted but should be corrected. No line contains a secret. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns all accounts, in file order. */
    public Collection<Account> all() {
        return byName.values();
    }

    public Optional<Account> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns whether an unsigned request can change any offset, as a client or as a broker. */
    public boolean anonymousMayChangeOffsets() {
        Account anonymous = byName.getOrDefault(ANONYMOUS, NOBODY);
        return !anonymous.brokers().isEmpty()
                || anonymous.grants().stream()
                        .anyMatch(grant -> grant.permission().compareTo(Permission.COMMIT) >= 0);
    }

    /** Returns whether the account exists and signed the request. */
    public boolean hasSigned(String name, RemotingCommand request) {
        Account account = byName.getOrDefault(name, NOBODY);
        return account.hasSigned(request) && account != NOBODY;
    }
}
