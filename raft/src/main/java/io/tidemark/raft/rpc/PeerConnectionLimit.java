package io.tidemark.raft.rpc;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the connections that the Raft port has accepted, so that they cannot use up the node's file descriptors.
 * Thread-safe.
 *
 * <p>A new connection is never rejected, because it may be a member's. It closes an older one instead. Connections are
 * <em>unproven</em> until they have carried a member's request, and the two kinds have separate bounds, so unproven
 * connections never displace proven ones. The address with the most unproven connections loses its oldest, so a flood
 * from one host does not interrupt the TLS handshake of a member on another.
 */
final class PeerConnectionLimit {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnectionLimit.class);

    static final int UNPROVEN_MAX = 32;

    /** Each other node keeps two or three connections to this one. */
    static final int PROVEN_MAX = 64;

    private static final AttributeKey<Connection> CONNECTION =
            AttributeKey.valueOf(PeerConnectionLimit.class, "connection");

    /** Oldest first. Guarded by this. */
    private final List<Connection> unproven = new ArrayList<>();

    /** Guarded by this. */
    private final List<Connection> proven = new ArrayList<>();

    private static final class Connection {

        final Channel channel;

        /** Empty if the connection ended before its address could be read. */
        final Optional<InetAddress> host;

        volatile boolean isProven;
        volatile long lastRequestNanos;

        Connection(Channel channel) {
            this.channel = channel;
            this.host = channel.remoteAddress() instanceof InetSocketAddress remote
                    ? Optional.ofNullable(remote.getAddress())
                    : Optional.empty();
        }
    }

    /** Registers a connection that was just accepted. */
    void accepted(Channel channel) {
        Connection connection = new Connection(channel);
        channel.attr(CONNECTION).set(connection);
        Connection evicted = addUnproven(connection);
        channel.closeFuture().addListener(closed -> remove(connection));
        if (evicted != null) {
            LOG.warn(
                    "more than {} connections to the Raft port have sent no member's request; closing the one from {}."
                            + " Only nodes should reach this port",
                    UNPROVEN_MAX,
                    evicted.channel.remoteAddress());
            close(evicted);
        }
    }

    /** Records that a connection has carried a member's request. */
    void served(Channel channel) {
        Connection connection = Objects.requireNonNull(channel.attr(CONNECTION).get(), "connection");
        connection.lastRequestNanos = System.nanoTime();
        Connection evicted = connection.isProven ? null : prove(connection);
        if (evicted != null) {
            LOG.warn(
                    "nodes have more than {} connections to the Raft port; closing the least recently used",
                    PROVEN_MAX);
            close(evicted);
        }
    }

    private synchronized @Nullable Connection addUnproven(Connection connection) {
        unproven.add(connection);
        if (unproven.size() <= UNPROVEN_MAX) {
            return null;
        }
        Map<Optional<InetAddress>, Long> counts =
                unproven.stream().collect(Collectors.groupingBy(other -> other.host, Collectors.counting()));
        Long most = Collections.max(counts.values());
        Connection oldest = unproven.stream()
                .filter(other -> most.equals(counts.get(other.host)))
                .findFirst()
                .orElseThrow();
        unproven.remove(oldest);
        return oldest;
    }

    private synchronized @Nullable Connection prove(Connection connection) {
        if (!unproven.remove(connection)) {
            return null; // closed, evicted or proven meanwhile
        }
        connection.isProven = true;
        proven.add(connection);
        if (proven.size() <= PROVEN_MAX) {
            return null;
        }
        long now = System.nanoTime();
        Connection idlest = Collections.max(proven, Comparator.comparingLong(other -> now - other.lastRequestNanos));
        proven.remove(idlest);
        return idlest;
    }

    private synchronized void remove(Connection connection) {
        (connection.isProven ? proven : unproven).remove(connection);
    }

    private static void close(Connection connection) {
        ChannelFuture unused = connection.channel.close();
    }
}
