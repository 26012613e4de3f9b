package io.tidemark.raft.rpc;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import com.alipay.remoting.config.BoltClientOption;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.AttributeKey;
import io.tidemark.core.file.FileBacked;
import io.tidemark.core.tls.Identity;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.start.Troubles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mutual TLS for the Raft port. Both certificates must be issued by the nodes' certificate authority (CA). The
 * connecting side also checks that the certificate matches the member's host. No data reaches JRaft before the
 * handshake succeeds. Thread-safe.
 *
 * <p>bolt's own TLS is not used. It has one keystore per process, trusts everything in it, reads it for every
 * connection and does not verify host names. This class adds a handler in front of bolt's handlers instead.
 */
public final class PeerTls {

    private static final Logger LOG = LoggerFactory.getLogger(PeerTls.class);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** Closes idle connections of unauthenticated clients. Long enough for the first handshake of a cold JVM. */
    private static final long HANDSHAKE_MILLIS_MAX = 5_000;

    /** How long closing a connection waits to flush the TLS close_notify message. */
    private static final long CLOSE_NOTICE_MILLIS_MAX = 100;

    private static final String SUBJECT = "tls.raft";

    /** The TLS handler of an accepted connection. */
    private static final AttributeKey<SslHandler> ACCEPTED = AttributeKey.valueOf(PeerTls.class, "accepted");

    private final FileBacked<Contexts, PemException> contexts;
    private final Troubles troubles;

    private PeerTls(FileBacked<Contexts, PemException> contexts, Troubles troubles) {
        this.contexts = contexts;
        this.troubles = troubles;
    }

    private record Contexts(Identity own, SslContext accepting, SslContext connecting) {}

    /** Loads the TLS setup that a store's settings name; null if they name none. */
    public static @Nullable PeerTls of(StoreSettings settings, Troubles troubles) throws IOException {
        try {
            return settings.tls().isPresent() ? load(settings.tls().get(), troubles) : null;
        } catch (PemException e) {
            throw new IOException("cannot set up TLS for the Raft port: " + e.getMessage(), e);
        }
    }

    /**
     * Loads the certificate files. {@link #refresh} reloads them.
     *
     * @param files the node's certificate and key, and a CA that issues certificates only to nodes
     * @param troubles receives a warning if the files become unusable or the certificate needs renewal
     */
    public static PeerTls load(TlsFiles files, Troubles troubles) throws PemException {
        return new PeerTls(FileBacked.read(files.paths(), () -> contexts(files)), troubles);
    }

    private static Contexts contexts(TlsFiles files) throws PemException {
        Identity own = files.own().read();
        List<X509Certificate> authorities = files.authorities();
        try {
            Contexts contexts = new Contexts(
                    own,
                    SslContextBuilder.forServer(own.key(), own.chain())
                            .sslProvider(SslProvider.JDK)
                            .protocols(PROTOCOLS)
                            .trustManager(authorities)
                            .clientAuth(ClientAuth.REQUIRE)
                            .build(),
                    SslContextBuilder.forClient()
                            .sslProvider(SslProvider.JDK)
                            .protocols(PROTOCOLS)
                            .trustManager(authorities)
                            .keyManager(own.key(), own.chain())
                            .endpointIdentificationAlgorithm("HTTPS")
                            .build());
            LOG.info(
                    "{}: presenting the certificate of {} to other nodes, valid until {}",
                    files.own().certificate(),
                    own,
                    own.validUntil());
            return contexts;
        } catch (SSLException e) {
            throw new PemException(files.own().certificate(), "it cannot be used for TLS: " + e.getMessage(), e);
        }
    }

    /** Starts TLS on a connection that was just accepted. */
    void accept(Channel channel) {
        SslHandler handler = current().accepting().newHandler(channel.alloc());
        channel.attr(ACCEPTED).set(handler);
        begin(channel, handler, channel.remoteAddress());
    }

    /** Makes a client use TLS for all connections. Call before the client is started. */
    void secure(RpcClient client) {
        ((BoltRpcClient) client)
                .getRpcClient()
                .option(BoltClientOption.EXTENDED_NETTY_CHANNEL_HANDLER, new First(Connecting::new));
    }

    /** Returns the certificate of the node that opened this connection. Available from its first request on. */
    static X509Certificate certificate(Channel accepted) {
        try {
            return (X509Certificate)
                    accepted.attr(ACCEPTED).get().engine().getSession().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            throw new IllegalStateException("a request came from " + accepted.remoteAddress() + " without TLS", e);
        }
    }

    /**
     * Reloads the files if they have changed, and updates the TLS warning. New connections do this too, but a stable
     * cluster may open none for months.
     */
    void refresh() {
        try {
            contexts.refresh();
        } catch (PemException e) {
            LOG.warn("{}. The Raft port keeps using the previously loaded certificate", e.getMessage());
        }
        troubles.certificateEnds(SUBJECT, contexts.current().own().validUntil());
        contexts.problem()
                .or(() -> contexts.current().own().expiry(Instant.now()))
                .ifPresentOrElse(
                        problem -> troubles.report(SUBJECT, "TLS for the Raft port: " + problem),
                        () -> troubles.withdraw(SUBJECT));
    }

    private Contexts current() {
        refresh();
        return contexts.current();
    }

    private static void begin(Channel channel, SslHandler handler, SocketAddress node) {
        handler.setHandshakeTimeout(HANDSHAKE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        handler.setCloseNotifyFlushTimeout(CLOSE_NOTICE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        handler.handshakeFuture().addListener(done -> {
            if (done.cause() instanceof NotSslRecordException) {
                // Netty's message would dump all received bytes.
                LOG.warn("cannot establish TLS with the node at {}: it does not use TLS", node);
            } else if (done.cause() instanceof SslHandshakeTimeoutException) {
                LOG.warn(
                        "TLS handshake with the node at {} timed out after {} ms: it may be starting, or busy",
                        node,
                        HANDSHAKE_MILLIS_MAX);
            } else if (done.cause() instanceof SSLException rejection && channel.remoteAddress() != null) {
                // A refused connection has no remote address, and says nothing about TLS.
                LOG.warn("cannot establish TLS with the node at {}: {}", node, rejection.getMessage());
            }
        });
        channel.pipeline().addFirst(handler);
    }

    /**
     * Starts TLS on an outgoing connection once its host is known. Reports the connection as open only after
     * the handshake. Otherwise bolt would send requests earlier, and a failed handshake would leave their outcome
     * unknown.
     */
    private final class Connecting extends ChannelOutboundHandlerAdapter {

        @Override
        public void connect(
                ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            InetSocketAddress node = (InetSocketAddress) remote;
            SslContext connecting = current().connecting();
            SslHandler handler = connecting.newHandler(context.alloc(), node.getHostString(), node.getPort());
            begin(context.channel(), handler, remote);
            handler.handshakeFuture().addListener(agreed -> {
                if (agreed.isSuccess()) {
                    promise.trySuccess();
                } else {
                    promise.tryFailure(agreed.cause());
                }
            });
            ChannelFuture unused = context.connect(remote, local).addListener(connected -> {
                if (!connected.isSuccess()) {
                    promise.tryFailure(connected.cause());
                }
            });
        }
    }

    /** Puts a handler before all of bolt's. */
    private record First(Supplier<ChannelHandler> handler) implements ExtendedNettyChannelHandler {

        @Override
        public List<ChannelHandler> frontChannelHandlers() {
            return List.of(handler.get());
        }

        @Override
        public List<ChannelHandler> backChannelHandlers() {
            return List.of();
        }
    }
}
