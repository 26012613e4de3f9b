package io.tidemark.server.access;

import io.tidemark.core.access.Account;
import io.tidemark.core.access.AccountLimit;
import io.tidemark.core.access.Accounts;
import io.tidemark.core.access.AccountsException;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.start.Troubles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates each request by its signature, and checks the account's permissions. Without an accounts file, every
 * request is allowed. Thread-safe.
 */
public final class AccessControl {

    /** Null if there is no accounts file. */
    private final @Nullable WatchedAccounts accounts;

    private final Rejections rejections = new Rejections();

    private AccessControl(@Nullable WatchedAccounts accounts) {
        this.accounts = accounts;
    }

    /** Returns an instance that allows every request. */
    public static AccessControl open() {
        return new AccessControl(null);
    }

    /** Loads the accounts from a file, and accepts any valid file. */
    public static AccessControl by(Path accounts, Troubles troubles) throws AccountsException {
        return by(accounts, any -> Optional.empty(), troubles);
    }

    /**
     * Loads the accounts from a file; {@link #refresh} reloads them.
     *
     * @param objection returns why this node must not use a valid file, if there is a reason
     * @param troubles receives warnings about the file
     */
    public static AccessControl by(Path accounts, Function<Accounts, Optional<String>> objection, Troubles troubles)
            throws AccountsException {
        return new AccessControl(new WatchedAccounts(accounts, objection, troubles));
    }

    /** Reloads the accounts if their file has changed. */
    public void refresh() {
        if (accounts != null) {
            accounts.refresh();
        }
    }

    public Rejections rejections() {
        return rejections;
    }

    /** Returns whether an authenticated caller has signed a request with its account's previous secret. */
    public boolean usesPreviousSecret(Caller caller, RemotingCommand request) {
        return accounts != null
                && accounts.current()
                        .find(caller.account())
                        .filter(account -> account.hasSignedWithPrevious(request))
                        .isPresent();
    }

    /** Returns whether unauthenticated clients are served at all. */
    public boolean servesUnauthenticated() {
        return accounts == null || accounts.current().find(Accounts.ANONYMOUS).isPresent();
    }

    /** Returns the account's own limit from the accounts file; empty if the node's default applies. */
    public OptionalInt limit(String account, AccountLimit limit) {
        return accounts == null
                ? OptionalInt.empty()
                : accounts.current()
                        .find(account)
                        .map(found -> found.limit(limit))
                        .orElse(OptionalInt.empty());
    }

    /** Returns the accounts that have their own value for this limit, other than 0 (unlimited). */
    public List<Account> limited(AccountLimit limit) {
        return accounts == null
                ? List.of()
                : accounts.current().all().stream()
                        .filter(account -> account.limit(limit).orElse(0) > 0)
                        .toList();
    }

    /**
     * Authenticates the sender of a request.
     *
     * @param connection the client that sent the request, before authentication
     * @throws UnauthorizedException if the signature is wrong, or is required and missing
     */
    public Caller identify(RemotingCommand request, Caller connection) throws UnauthorizedException {
        if (accounts == null || connection.equals(Caller.NODE)) {
            return connection;
        }
        Accounts present = accounts.current();
        String accessKey = request.extFields().get(FieldName.ACCESS_KEY);
        // RocketMQ's C++ and Python clients always sign, with an empty key when they have no credentials.
        if (accessKey == null || accessKey.isEmpty()) {
            if (present.find(Caller.ANONYMOUS).isEmpty()) {
                throw new UnauthorizedException(
                        connection,
                        "account",
                        "the request is not signed, and this node requires an account: " + FieldName.ACCESS_KEY
                                + " and " + FieldName.SIGNATURE + " are missing or empty");
            }
            return connection;
        }
        if (!present.hasSigned(accessKey, request)) {
            throw new UnauthorizedException(
                    connection,
                    "signature",
                    FieldName.ACCESS_KEY + "=" + InvalidFieldException.shown(accessKey)
                            + ": unknown account or wrong secret key");
        }
        return connection.as(accessKey);
    }

    /**
     * Checks that an authenticated caller has the required permissions.
     *
     * @param needs supplies the required permissions; called only if accounts are configured
     * @throws UnauthorizedException if a permission is missing; the message names the first one
     */
    public void require(Caller caller, Supplier<List<Need>> needs) throws UnauthorizedException {
        if (accounts == null || caller.equals(Caller.NODE)) {
            return;
        }
        Optional<Account> account = accounts.current().find(caller.account());
        for (Need need : needs.get()) {
            if (account.isEmpty() || !need.isMetBy(account.get())) {
                boolean denied = account.isPresent()
                        && need.broker().isEmpty()
                        && account.get().isDenied(need.topic(), need.group());
                throw new UnauthorizedException(
                        caller,
                        caller.isAnonymous() ? "account" : "permission",
                        "account=" + caller.account() + " lacks the permission " + need
                                + (denied ? "; a DENY entry forbids all or part of it" : ""));
            }
        }
    }

    /** Returns whether {@link #require} would accept the caller. */
    public boolean allows(Caller caller, Supplier<List<Need>> needs) {
        if (accounts == null || caller.equals(Caller.NODE)) {
            return true;
        }
        return accounts.current()
                .find(caller.account())
                .filter(account -> needs.get().stream().allMatch(need -> need.isMetBy(account)))
                .isPresent();
    }
}
