package io.tidemark.raft.rpc;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionEventType;
import com.alipay.remoting.ProtocolCode;
import com.alipay.remoting.Url;
import com.alipay.remoting.config.Configuration;
import com.alipay.remoting.rpc.RpcConnectionFactory;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.epoll.EpollChannelOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a {@link PeerClient}, at most one to each peer. It replaces bolt's pool, which connects on the
 * calling thread. Thread-safe after {@link #init}, and never blocks.
 *
 * <p>It connects to the address that {@link PeerNames} has for a host, and closes a connection once the host's name
 * points elsewhere. The old address may be silent, or may belong to another node.
 */
final class PeerConnector extends RpcConnectionFactory {

    /**
     * A connection closes if sent data stays unacknowledged for this long, which allows four transmissions on a local
     * network. Otherwise TCP's backoff could keep nodes silent for 15 s after a partition of 15 s has ended. A paused
     * process keeps its connections until its receive buffer is full, because its kernel still acknowledges.
     */
    static final int UNACKNOWLEDGED_MILLIS_MAX = 1_500;

    private final PeerNames names;
    private final PeerCalls calls;

    /** The open connections, and those that are being opened. */
    private final Map<Endpoint, Link> links = new ConcurrentHashMap<>();

    /** The address of each peer's last failed attempt. The next attempts go to the address after it. */
    private final Map<Endpoint, InetAddress> failed = new ConcurrentHashMap<>();

    /** The peers whose last attempt has failed. */
    private final Set<Endpoint> unreachable = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    PeerConnector(Configuration bolt, PeerNames names, PeerCalls calls) {
        super(new ConcurrentHashMap<>(), bolt);
        this.calls = calls;
        this.names = names;
        names.addListener((host, addresses) -> links.values().forEach(link -> link.closeIfOutdated(host, addresses)));
    }

    /** Returns the connection to a peer, or null unless it is open and has room for a request. */
    @Nullable
    Connection usable(Endpoint peer) {
        Link link = links.get(peer);
        Connection open = link == null ? null : link.connection;
        return open != null && open.isFine() && open.getChannel().isWritable() ? open : null;
    }

    /**
     * Starts to connect, unless a connection is open or being opened.
     *
     * @param timeout the limit for the first lookup of the peer's name, and again for connecting
     * @return completes when the connection is open, or fails with a {@link ConnectionFailureException}
     */
    CompletableFuture<Connection> connect(Endpoint peer, Duration timeout) {
        Link link = new Link(peer);
        Link present = links.putIfAbsent(peer, link);
        if (present != null) {
            return present.opened;
        }
        var unused = names.firstLookup(peer.getIp(), timeout).thenRun(() -> link.open(timeout));
        return link.opened;
    }

    /** Whether the last attempt to connect to a peer has failed. */
    boolean isUnreachable(Endpoint peer) {
        return unreachable.contains(peer);
    }

    /** Closes all connections, and any that is opened later. */
    void close() {
        closed = true;
        links.values().forEach(Link::close);
    }

    /** One attempt to connect, and the resulting connection. It leaves {@link #links} when it fails or closes. */
    private final class Link {

        final Endpoint peer;
        final CompletableFuture<Connection> opened = new CompletableFuture<>();
        volatile @Nullable InetAddress address;
        volatile @Nullable Channel channel;
        volatile @Nullable Connection connection;

        Link(Endpoint peer) {
            this.peer = peer;
        }

        void open(Duration timeout) {
            try {
                // The address carries the host's name, against which TLS checks the certificate.
                address = names.address(peer.getIp(), failed.get(peer));

                ChannelFuture connecting = bootstrap
                        .clone()
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(timeout.toMillis()))
                        .connect(new InetSocketAddress(address, peer.getPort()));
                // Without a file descriptor, Netty returns a placeholder that cannot be closed.
                channel = connecting.cause() == null ? connecting.channel() : null;
                connecting.addListener(done -> {
                    if (done.isSuccess()) {
                        established(connecting.channel());
                    } else if (done.cause() instanceof ConnectTimeoutException late) {
                        // Netty's type extends that of a rejected connection.
                        fail(new SocketTimeoutException(late.getMessage()));
                    } else {
                        fail(done.cause());
                    }
                });
                if (closed) {
                    close();
                }
            } catch (UnknownHostException | RuntimeException e) {
                fail(e);
            }
        }

        /** Runs on the channel's event loop, so the channel cannot close meanwhile. */
        private void established(Channel open) {
            if (!open.isActive()) {
                fail(new IOException(peer + " closed the connection at once"));
                return;
            }
            open.closeFuture().addListener(done -> links.remove(peer, this));
            open.pipeline().addBefore("decoder", "check", new PeerFrameCheck(System::nanoTime));
            // Only this version of this protocol has a checksum. All releases accept it.
            Connection created = new Connection(
                    open,
                    ProtocolCode.fromBytes(RpcProtocolV2.PROTOCOL_CODE),
                    RpcProtocolV2.PROTOCOL_VERSION_2,
                    new Url(peer.getIp(), peer.getPort()));
            calls.keepAlive(created);
            connection = created;
            unreachable.remove(peer);
            opened.complete(created);
            // Makes a leader start the peer's replicator, which needs the connection to be usable.
            open.pipeline().fireUserEventTriggered(ConnectionEventType.CONNECT);
            // Only Linux's epoll has this option. Elsewhere, the system's default applies.
            open.config().setOption(EpollChannelOption.TCP_USER_TIMEOUT, UNACKNOWLEDGED_MILLIS_MAX);
        }

        private void fail(Throwable cause) {
            InetAddress tried = address;
            if (tried != null) {
                failed.put(peer, tried);
            }
            unreachable.add(peer);
            links.remove(peer, this);
            opened.completeExceptionally(new ConnectionFailureException("cannot connect to " + peer, cause));
        }

        void closeIfOutdated(String host, List<InetAddress> addresses) {
            InetAddress used = address;
            if (used != null && peer.getIp().equals(host) && !addresses.contains(used)) {
                close();
            }
        }

        void close() {
            Channel present = channel;
            if (present != null) {
                ChannelFuture unused = present.close();
            }
        }
    }
}
