package io.tidemark.server.limit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.AttributeKey;
import io.tidemark.core.access.AccountLimit;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.FreeCapacity;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Caller;
import io.tidemark.server.limit.ClientShares.Share;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.RateLimitedLog;
import io.tidemark.server.remoting.RequestObserver;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.Excess;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestQuota;
import io.tidemark.server.settings.LimitSettings;
import io.tidemark.table.BrokerRows;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces per-address and per-account limits, so that one client cannot starve the others. Thread-safe. Every
 * rejection is counted in the metrics, and one per second is logged, because the sender of a oneway commit never learns
 * of it.
 */
public final class ClientLimits implements AutoCloseable {

    /** The channel attribute in which the acceptor stores a connection's quota. */
    public static final AttributeKey<Quota> QUOTA = AttributeKey.valueOf(ClientLimits.class, "quota");

    private final LimitSettings settings;
    private final AccessControl access;
    private final OffsetStore store;
    private final RequestObserver observer;
    private final RateLimitedLog log;
    private final LongSupplier nanoClock;
    private final String reserveReason;
    private final ClientShares addresses;
    private final ClientShares accounts;
    private final AccountPositions accountPositions;

    public ClientLimits(
            LimitSettings settings,
            AccessControl access,
            OffsetStore store,
            BrokerNames brokers,
            RequestObserver observer,
            RateLimitedLog log,
            LongSupplier nanoClock) {
        this.settings = settings;
        this.access = access;
        this.store = store;
        this.observer = observer;
        this.log = log;
        this.nanoClock = nanoClock;
        this.reserveReason = "the only capacity left is positionsReserved=" + settings.positionsReserved()
                + " of positionsMax=" + settings.positionsMax() + "; delete unused groups or raise positionsMax";
        this.addresses = new ClientShares(nanoClock);
        this.accounts = new ClientShares(nanoClock);
        this.accountPositions = new AccountPositions(access, store, brokers, nanoClock);
    }

    /**
     * Counts a connection against its address until it closes, and returns its quota. Returns null if the address has
     * too many connections; the caller must then close the connection.
     */
    public @Nullable Quota connect(Channel connection) {
        int connectionsMax = settings.connectionsPerAddressMax();
        Share address = addresses.connect(Caller.at(connection.remoteAddress()).address(), orAny(connectionsMax));
        if (address == null) {
            recordRejection(
                    ClientLimit.ADDRESS_CONNECTIONS,
                    "closing connection remote=" + connection.remoteAddress()
                            + ": its address has reached connectionsPerAddressMax=" + connectionsMax);
            return null;
        }
        Quota quota = new Quota(connection, address);
        connection.closeFuture().addListener(closed -> quota.close());
        return quota;
    }

    /**
     * Evicts disconnected clients and triggers the count of positions per account. Called each second by one thread.
     */
    public void tidy() {
        addresses.tidy();
        accounts.tidy();
        accountPositions.look();
    }

    /** Stops counting positions. */
    @Override
    public void close() {
        accountPositions.close();
    }

    private static int orAny(int max) {
        return max == 0 ? Integer.MAX_VALUE : max;
    }

    /** Returns the name of the setting that limits an account: its own if it has one, otherwise the node's. */
    private String setting(ClientLimit common, AccountLimit own, String account) {
        return access.limit(account, own).isPresent() ? account + '.' + own.key() : common.setting();
    }

    private void recordRejection(ClientLimit limit, String message) {
        observer.limited(limit);
        log.warn(message);
    }

    /**
     * The limits of one connection, shared with the other connections of its address and of its signing account. The
     * account is tracked on the connection's event loop; commits may be checked on any thread.
     */
    public final class Quota implements RequestQuota {

        private final Channel connection;
        private final Share address;

        /** The share of the account that signed the latest request; null if that request was unsigned. */
        private volatile @Nullable Share account;

        private Quota(Channel connection, Share address) {
            this.connection = connection;
            this.address = address;
        }

        @Override
        public boolean reject(Caller caller, RequestExchange exchange) {
            if (account == null ? caller.isAnonymous() : account.client().equals(caller.account())) {
                return false;
            }
            signOff();
            // A request may be processed after its connection has closed, and must not count the connection again.
            if (caller.isAnonymous() || !connection.isOpen()) {
                return false;
            }
            int connectionsMax = access.limit(caller.account(), AccountLimit.CONNECTIONS)
                    .orElse(settings.connectionsPerAccountMax());
            account = accounts.connect(caller.account(), orAny(connectionsMax));
            if (account != null) {
                return false;
            }
            exchange.whenWritten(() -> {
                ChannelFuture unused = connection.close();
            });
            reject(
                    ClientLimit.ACCOUNT_CONNECTIONS,
                    ErrorKind.BUSY,
                    "account=" + caller.account() + " has reached "
                            + setting(ClientLimit.ACCOUNT_CONNECTIONS, AccountLimit.CONNECTIONS, caller.account())
                            + '=' + connectionsMax + "; closing this connection",
                    exchange);
            return true;
        }

        @Override
        public boolean isSigned() {
            return account != null;
        }

        @Override
        public boolean reject(OffsetCommit commit, RequestExchange exchange) {
            // Check the rate last, so that a commit rejected by a position limit does not use up its address's rate.
            return rejectNewPositionsForAccount(commit, exchange)
                    || rejectNewPositions(commit, exchange)
                    || rejectNewPositionsForAddress(commit, exchange)
                    || rejectTooFast(commit.positions().size(), exchange);
        }

        /** The hourly limit per address does not apply, because a broker's first start imports all of its positions. */
        @Override
        public Excess excess(BrokerRows rows) {
            FreeCapacity free = store.freeCapacity();
            ClientLimit limit = null;
            if (settings.positionsReserved() > 0) {
                long unreserved = settings.positionsMax()
                        - settings.positionsReserved()
                        - store.status().table().positions();
                if (unreserved < free.positions()) {
                    free = new FreeCapacity(Math.max(0, unreserved), reserveReason);
                    limit = ClientLimit.NEW_POSITIONS;
                }
            }
            FreeCapacity ofAccount = accountCapacity();
            if (ofAccount.positions() < free.positions()) {
                free = ofAccount;
                limit = ClientLimit.ACCOUNT_POSITIONS;
            }
            Excess excess = Excess.beyond(free, rows, store);
            if (limit != null && !excess.isEmpty()) {
                recordRejection(
                        limit,
                        "rejected positions=" + excess.positions().cardinality() + " from remote="
                                + connection.remoteAddress() + ": " + excess.reason());
            }
            return excess;
        }

        private FreeCapacity accountCapacity() {
            Share signer = account;
            if (signer == null) {
                return FreeCapacity.UNLIMITED;
            }
            String name = signer.client();
            int positionsMax = access.limit(name, AccountLimit.POSITIONS).orElse(0);
            if (positionsMax == 0) {
                return FreeCapacity.UNLIMITED;
            }
            return new FreeCapacity(
                    Math.max(0, positionsMax - accountPositions.of(name)),
                    "the account cannot exceed " + name + '.' + AccountLimit.POSITIONS.key() + '=' + positionsMax
                            + "; delete unused groups, or raise the limit in the accounts file");
        }

        @Override
        public boolean rejectTooFast(int positions, RequestExchange exchange) {
            Share signer = account;
            int byAddress = settings.commitsPerSecondPerAddressMax();
            int byAccount = signer == null ? 0 : commitsPerSecondMax(signer.client());
            if (byAddress == 0 && byAccount == 0) {
                return false;
            }
            long now = nanoClock.getAsLong();
            if (byAddress > 0 && !address.commits().take(positions, byAddress, now)) {
                rejectTooFast(
                        ClientLimit.ADDRESS_COMMITS,
                        "address=" + address.client(),
                        ClientLimit.ADDRESS_COMMITS.setting(),
                        byAddress,
                        exchange);
                return true;
            }
            if (signer == null || byAccount == 0 || signer.commits().take(positions, byAccount, now)) {
                return false;
            }
            if (byAddress > 0) {
                // The account's limit rejects the commit, so return the tokens that other clients at the address share.
                address.commits().giveBack(positions, byAddress);
            }
            rejectTooFast(
                    ClientLimit.ACCOUNT_COMMITS,
                    "account=" + signer.client(),
                    setting(ClientLimit.ACCOUNT_COMMITS, AccountLimit.COMMITS, signer.client()),
                    byAccount,
                    exchange);
            return true;
        }

        private int commitsPerSecondMax(String signer) {
            return access.limit(signer, AccountLimit.COMMITS).orElse(settings.commitsPerSecondPerAccountMax());
        }

        private void rejectTooFast(
                ClientLimit limit, String who, String setting, int perSecondMax, RequestExchange exchange) {
            reject(
                    limit,
                    ErrorKind.BUSY,
                    who + " commits more than " + setting + '=' + perSecondMax
                            + " positions per second, nothing was proposed; try again later",
                    exchange);
        }

        /**
         * Checks the account's position limit. This precedes the check of the reserve, because an account that exceeds
         * its own limit does not indicate that the table is full.
         */
        private boolean rejectNewPositionsForAccount(OffsetCommit commit, RequestExchange exchange) {
            Share signer = account;
            if (signer == null) {
                return false;
            }
            String name = signer.client();
            int positionsMax = access.limit(name, AccountLimit.POSITIONS).orElse(0);
            if (positionsMax == 0) {
                return false;
            }
            long present = accountPositions.of(name);
            if (!adds(commit, positionsMax - present)) {
                return false;
            }
            String limit = setting(ClientLimit.ACCOUNT_POSITIONS, AccountLimit.POSITIONS, name) + '=' + positionsMax;
            reject(
                    ClientLimit.ACCOUNT_POSITIONS,
                    ErrorKind.NO_SPACE,
                    "account=" + name + " may commit to " + present + " positions and cannot exceed " + limit
                            + ", nothing was proposed; delete unused groups, or raise the limit in the"
                            + " accounts file",
                    exchange);
            return true;
        }

        private boolean rejectNewPositionsForAddress(OffsetCommit commit, RequestExchange exchange) {
            int perHourMax = settings.newPositionsPerHourPerAddressMax();
            int added = perHourMax == 0 ? 0 : store.newPositions(commit);
            if (added == 0) {
                return false;
            }
            if (address.created().add(added, perHourMax, nanoClock.getAsLong())) {
                exchange.whenResponded((response, error) -> {
                    if (error != null && error != ErrorKind.OUTCOME_UNKNOWN) {
                        address.created().giveBack(added);
                    }
                });
                return false;
            }
            reject(
                    ClientLimit.ADDRESS_POSITIONS,
                    ErrorKind.NO_SPACE,
                    "address=" + address.client() + " would create more than " + ClientLimit.ADDRESS_POSITIONS.setting()
                            + '=' + perHourMax
                            + " positions in an hour, nothing was proposed; raise the limit, or have an operator"
                            + " create the positions with a reset",
                    exchange);
            return true;
        }

        /** Returns whether the commit would create more than {@code room} positions. */
        private boolean adds(OffsetCommit commit, long room) {
            if (commit.positions().size() <= room) {
                return false;
            }
            // A batch can be larger than the remaining capacity and still create few or no positions.
            return store.addsBeyond(
                    commit, room <= 0 ? 0 : store.status().table().positions() + room);
        }

        private boolean rejectNewPositions(OffsetCommit commit, RequestExchange exchange) {
            long reserved = settings.positionsReserved();
            if (reserved == 0 || !store.addsBeyond(commit, settings.positionsMax() - reserved)) {
                return false;
            }
            reject(
                    ClientLimit.NEW_POSITIONS,
                    ErrorKind.NO_SPACE,
                    "the commit creates positions, but the only capacity left is positionsReserved=" + reserved
                            + " of positionsMax=" + settings.positionsMax()
                            + ", nothing was proposed; delete unused groups, or have an operator create the"
                            + " positions with a reset",
                    exchange);
            return true;
        }

        private void reject(ClientLimit limit, ErrorKind kind, String remark, RequestExchange exchange) {
            recordRejection(limit, "rejected remote=" + connection.remoteAddress() + ": " + remark);
            exchange.fail(kind, remark);
        }

        private void close() {
            signOff();
            addresses.disconnect(address);
        }

        private void signOff() {
            if (account != null) {
                accounts.disconnect(account);
                account = null;
            }
        }
    }
}
