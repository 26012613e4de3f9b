package io.tidemark.server.limit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.AttributeKey;
import io.tidemark.core.access.AccountLimit;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Caller;
import io.tidemark.server.limit.ClientShares.Share;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.RateLimitedLog;
import io.tidemark.server.remoting.RequestObserver;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestQuota;
import io.tidemark.server.settings.LimitSettings;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds each address and each account to its part of the node, so that something is left for the others. Any thread.
 * Every refusal is counted, and one a second told in the log: nobody else hears what becomes of a oneway commit.
 */
public final class ClientLimits implements AutoCloseable {

    /** Where the acceptor leaves a connection's quota for the connection. */
    public static final AttributeKey<Quota> QUOTA = AttributeKey.valueOf(ClientLimits.class, "quota");

    private final LimitSettings settings;
    private final AccessControl access;
    private final OffsetStore store;
    private final RequestObserver observer;
    private final RateLimitedLog log;
    private final LongSupplier nanoClock;
    private final ClientShares addresses;
    private final ClientShares accounts;
    private final AccountPositions accountPositions;

    public ClientLimits(
            LimitSettings settings,
            AccessControl access,
            OffsetStore store,
            RequestObserver observer,
            RateLimitedLog log,
            LongSupplier nanoClock) {
        this.settings = settings;
        this.access = access;
        this.store = store;
        this.observer = observer;
        this.log = log;
        this.nanoClock = nanoClock;
        this.addresses = new ClientShares(nanoClock);
        this.accounts = new ClientShares(nanoClock);
        this.accountPositions = new AccountPositions(access, store, nanoClock);
    }

    /**
     * Counts a connection for its address until it is closed; null when there are too many, and it has to be closed at
     * once.
     */
    public @Nullable Quota connect(Channel connection) {
        int connectionsMax = settings.connectionsPerAddressMax();
        Share address = addresses.connect(Caller.at(connection.remoteAddress()).address(), orAny(connectionsMax));
        if (address == null) {
            tell(
                    ClientLimit.ADDRESS_CONNECTIONS,
                    "closing connection remote=" + connection.remoteAddress()
                            + ": its address has reached connectionsPerAddressMax=" + connectionsMax);
            return null;
        }
        Quota quota = new Quota(connection, address);
        connection.closeFuture().addListener(closed -> quota.close());
        return quota;
    }

    /** Forgets clients that are gone, and has the positions of accounts counted. Called each second, by one thread. */
    public void tidy() {
        addresses.tidy();
        accounts.tidy();
        accountPositions.look();
    }

    /** Counts positions no more. */
    @Override
    public void close() {
        accountPositions.close();
    }

    private static int orAny(int max) {
        return max == 0 ? Integer.MAX_VALUE : max;
    }

    /** What the limit that holds for an account is called where it is set. */
    private String setting(ClientLimit common, AccountLimit own, String account) {
        return access.limit(account, own).isPresent() ? account + '.' + own.key() : common.setting();
    }

    private void tell(ClientLimit limit, String message) {
        observer.limited(limit);
        log.warn(message);
    }

    /**
     * What one connection may do, as one of its address's and of the account's that signs on it. Who signs is seen on its event
     * loop; any thread asks about commits.
     */
    public final class Quota implements RequestQuota {

        private final Channel connection;
        private final Share address;

        /** Null while nobody signs. */
        private volatile @Nullable Share account;

        private Quota(Channel connection, Share address) {
            this.connection = connection;
            this.address = address;
        }

        @Override
        public boolean refuse(Caller caller, RequestExchange exchange) {
            if (account == null ? caller.isAnonymous() : account.client().equals(caller.account())) {
                return false;
            }
            signOff();
            // What came before the end may be looked at after it.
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
            refuse(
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
        public boolean refuse(OffsetCommit commit, RequestExchange exchange) {
            // The rate comes last: others at the address shall not pay for what finds no room.
            return refuseToAddForAccount(commit, exchange)
                    || refuseToAdd(commit, exchange)
                    || refuseToAddForAddress(commit, exchange)
                    || refuseTooFast(commit.positions().size(), exchange);
        }

        @Override
        public boolean refuseTooFast(int positions, RequestExchange exchange) {
            Share signer = account;
            int byAddress = settings.commitsPerSecondPerAddressMax();
            int byAccount = signer == null ? 0 : commitsPerSecondMax(signer.client());
            if (byAddress == 0 && byAccount == 0) {
                return false;
            }
            long now = nanoClock.getAsLong();
            if (byAddress > 0 && !address.commits().take(positions, byAddress, now)) {
                refuseTooFast(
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
                // Others behind the same address shall not pay for it.
                address.commits().giveBack(positions, byAddress);
            }
            refuseTooFast(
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

        private void refuseTooFast(
                ClientLimit limit, String who, String setting, int perSecondMax, RequestExchange exchange) {
            refuse(
                    limit,
                    ErrorKind.BUSY,
                    who + " commits more than " + setting + '=' + perSecondMax
                            + " positions per second, nothing was proposed; try again later",
                    exchange);
        }

        /** Comes before the reserve: whoever is beyond a limit of his own is no sign that the table is full. */
        private boolean refuseToAddForAccount(OffsetCommit commit, RequestExchange exchange) {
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
            refuse(
                    ClientLimit.ACCOUNT_POSITIONS,
                    ErrorKind.NO_SPACE,
                    "account=" + name + " may commit to " + present + " positions and cannot exceed " + limit
                            + ", nothing was proposed; delete unused groups, or raise the limit in the"
                            + " accounts file",
                    exchange);
            return true;
        }

        private boolean refuseToAddForAddress(OffsetCommit commit, RequestExchange exchange) {
            int perHourMax = settings.newPositionsPerHourPerAddressMax();
            int added = perHourMax == 0 ? 0 : store.newPositions(commit);
            if (added == 0) {
                return false;
            }
            if (address.created().add(added, perHourMax, nanoClock.getAsLong())) {
                exchange.whenAnswered((answer, error) -> {
                    if (error != null && error != ErrorKind.OUTCOME_UNKNOWN) {
                        address.created().giveBack(added);
                    }
                });
                return false;
            }
            refuse(
                    ClientLimit.ADDRESS_POSITIONS,
                    ErrorKind.NO_SPACE,
                    "address=" + address.client() + " would create more than " + ClientLimit.ADDRESS_POSITIONS.setting()
                            + '=' + perHourMax
                            + " positions in an hour, nothing was proposed; raise the limit, or have an operator"
                            + " create the positions with a reset",
                    exchange);
            return true;
        }

        /** Whether a commit creates more positions than there is room for. */
        private boolean adds(OffsetCommit commit, long room) {
            if (commit.positions().size() <= room) {
                return false;
            }
            // A batch may be larger than the room and hold few new positions, or none.
            return store.addsBeyond(
                    commit, room <= 0 ? 0 : store.status().table().positions() + room);
        }

        private boolean refuseToAdd(OffsetCommit commit, RequestExchange exchange) {
            long reserved = settings.positionsReserved();
            if (reserved == 0 || !store.addsBeyond(commit, settings.positionsMax() - reserved)) {
                return false;
            }
            refuse(
                    ClientLimit.NEW_POSITIONS,
                    ErrorKind.NO_SPACE,
                    "the commit creates positions, but the only capacity left is positionsReserved=" + reserved
                            + " of positionsMax=" + settings.positionsMax()
                            + ", nothing was proposed; delete unused groups, or have an operator create the"
                            + " positions with a reset",
                    exchange);
            return true;
        }

        private void refuse(ClientLimit limit, ErrorKind kind, String remark, RequestExchange exchange) {
            tell(limit, "rejected remote=" + connection.remoteAddress() + ": " + remark);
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
