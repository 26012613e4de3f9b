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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who asks, by the signature of each request, and whether they may. Without a file of accounts everybody may
 * do everything. Any thread.
 */
public final class AccessControl {

    /** Null: there are no accounts. */
    private final @Nullable WatchedAccounts accounts;

    private AccessControl(@Nullable WatchedAccounts accounts) {
        this.accounts = accounts;
    }

    /** Lets everybody do everything. */
    public static AccessControl open() {
        return new AccessControl(null);
    }

    /**
     * Reads the accounts; {@link #refresh} does so again.
     *
     * @param troubles told what of the file needs a person's eye
     */
    public static AccessControl by(Path accounts, Troubles troubles) throws AccountsException {
        return new AccessControl(new WatchedAccounts(accounts, troubles));
    }

    /** Reads the accounts anew if their file has changed. */
    public void refresh() {
        if (accounts != null) {
            accounts.refresh();
        }
    }

    /** Whether somebody without an account may do anything. */
    public boolean servesStrangers() {
        return accounts == null || accounts.current().find(Accounts.ANONYMOUS).isPresent();
    }

    /** What its file says that an account may have; empty when that is as for all others. */
    public OptionalInt limit(String account, AccountLimit limit) {
        return accounts == null
                ? OptionalInt.empty()
                : accounts.current()
                        .find(account)
                        .map(found -> found.limit(limit))
                        .orElse(OptionalInt.empty());
    }

    /** The accounts for which its file sets such a limit, and not that there is none. */
    public List<Account> limited(AccountLimit limit) {
        return accounts == null
                ? List.of()
                : accounts.current().all().stream()
                        .filter(account -> account.limit(limit).orElse(0) > 0)
                        .toList();
    }

    /**
     * Who sent a request.
     *
     * @param connection who is at the other end of the connection it came from
     * @throws NoPermissionException the signature is wrong, or is missing and has to be there
     */
    public Caller identify(RemotingCommand request, Caller connection) throws NoPermissionException {
        if (accounts == null || connection.equals(Caller.NODE)) {
            return connection;
        }
        Accounts present = accounts.current();
        String accessKey = request.extFields().get(FieldName.ACCESS_KEY);
        // RocketMQ's C++ and Python clients always sign, with an empty key when they have no credentials.
        if (accessKey == null || accessKey.isEmpty()) {
            if (present.find(Caller.ANONYMOUS).isEmpty()) {
                throw new NoPermissionException(
                        connection,
                        "the request is not signed, and this node requires an account: " + FieldName.ACCESS_KEY
                                + " and " + FieldName.SIGNATURE + " are missing or empty");
            }
            return connection;
        }
        if (!present.hasSigned(accessKey, request)) {
            throw new NoPermissionException(
                    connection,
                    FieldName.ACCESS_KEY + "=" + InvalidFieldException.shown(accessKey)
                            + ": unknown account or wrong secret key");
        }
        return connection.as(accessKey);
    }

    /**
     * Lets an identified caller do something, or not.
     *
     * @param needs all that it takes; asked for only where there are accounts
     * @throws NoPermissionException names the first of them that the caller's account lacks
     */
    public void require(Caller caller, Supplier<List<Need>> needs) throws NoPermissionException {
        if (accounts == null || caller.equals(Caller.NODE)) {
            return;
        }
        Optional<Account> account = accounts.current().find(caller.account());
        for (Need need : needs.get()) {
            if (account.isEmpty() || !account.get().may(need.permission(), need.topic(), need.group())) {
                boolean denied = account.isPresent() && account.get().isDenied(need.topic(), need.group());
                throw new NoPermissionException(
                        caller,
                        "account=" + caller.account() + " lacks the permission " + need
                                + (denied ? "; a DENY entry forbids all or part of it" : ""));
            }
        }
    }
}
