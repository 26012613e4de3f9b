package io.tidemark.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens connections, all on one network thread. Thread-safe and non-blocking. */
final class Connector {

    private static final Duration STATUS_WAIT_MIN = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final HostNames names;
    private final Duration timeout;

    /**
     * How long a node may stay silent while requests are pending. Null for no limit: the caller has its own timeout.
     */
    private final @Nullable Duration silenceMax;

    /** Null if TLS is off. */
    private final @Nullable ClientTls tls;

    /** Null if requests are not signed. */
    private final @Nullable Credentials credentials;

    private Connector(
            EventLoop loop,
            HostNames names,
            Duration timeout,
            @Nullable Duration silenceMax,
            @Nullable ClientTls tls,
            @Nullable Credentials credentials) {
        this.loop = loop;
        this.names = names;
        this.timeout = timeout;
        this.silenceMax = silenceMax;
        this.tls = tls;
        this.credentials = credentials;
    }

    /** Creates a connector for a single connection whose caller enforces its own timeouts. */
    static Connector plain(
            EventLoop loop,
            HostNames names,
            Duration timeout,
            @Nullable ClientTls tls,
            @Nullable Credentials credentials) {
        return new Connector(loop, names, timeout, null, tls, credentials);
    }

    /** Creates a connector whose connections close themselves when their node stops responding. */
    static Connector watched(
            EventLoop loop,
            HostNames names,
            Duration timeout,
            Duration silenceMax,
            @Nullable ClientTls tls,
            @Nullable Credentials credentials) {
        return new Connector(loop, names, timeout, silenceMax, tls, credentials);
    }

    /** Returns the timeout for a status request, to which a live node responds at once even if other requests wait. */
    long statusWaitNanos() {
        return Math.max(STATUS_WAIT_MIN.toNanos(), silenceMax == null ? 0 : silenceMax.toNanos() / 2);
    }

    /** Connects; the future is completed on the network thread, and fails with an {@link UnavailableException}. */
    CompletableFuture<RemotingChannel> connect(ServerAddress address) {
        return connect(address, () -> {});
    }

    /** Connects, and runs {@code reached} once the TCP connection is established, before any TLS handshake. */
    CompletableFuture<RemotingChannel> connect(ServerAddress address, Runnable reached) {
        CompletableFuture<RemotingChannel> opened = new CompletableFuture<>();
        PendingResponses pending = new PendingResponses();
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .resolver(names)
                .option(ChannelOption.TCP_NODELAY, true)
                // Netty's timeouts cover one phase each. The timer below covers DNS, TCP and TLS together.
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new WrongPortDetector());
                        if (tls != null) {
                            // An HTTPS port shows itself only after the handshake.
                            channel.pipeline()
                                    .addLast(tls.newHandler(channel.alloc(), address), new WrongPortDetector());
                        }
                        // Requests that are made together share a system call.
                        channel.pipeline()
                                .addLast(new FlushConsolidationHandler(
                                        FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
                        if (silenceMax != null) {
                            channel.pipeline().addLast(new SilenceWatch(silenceMax, pending));
                        }
                        channel.pipeline()
                                .addLast(
                                        new RequestEncoder(credentials),
                                        ResponseHandler.frameDecoder(),
                                        new ResponseHandler(pending));
                    }
                })
                .connect(address.host(), address.port());
        ScheduledFuture<?> limit = loop.schedule(
                () -> {
                    String late = "timed out after " + timeout.toMillis() + " ms";
                    opened.completeExceptionally(
                            connecting.isSuccess()
                                    ? handshakeFailed(address, new ConnectTimeoutException(late))
                                    : notReached(address, late));
                    ChannelFuture unusedClosing = connecting.channel().close();
                },
                timeout.toNanos(),
                TimeUnit.NANOSECONDS);
        CompletableFuture<RemotingChannel> unused = opened.whenComplete((channel, failure) -> limit.cancel(false));
        connecting.addListener((ChannelFuture connected) -> {
            if (connected.isSuccess()) {
                reached.run();
                handshake(connected.channel()).addListener(handshaking -> {
                    if (handshaking.isSuccess()) {
                        opened.complete(new RemotingChannel(address, connected.channel(), pending, tls != null));
                    } else {
                        Throwable why = pending.end() instanceof WrongPortException wrong ? wrong : handshaking.cause();
                        opened.completeExceptionally(handshakeFailed(address, why));
                    }
                });
            } else {
                opened.completeExceptionally(notConnected(address, connected.cause()));
            }
        });
        return opened;
    }

    /** Describes the timeout of an attempt that has no TCP connection yet. Only for the network thread. */
    UnavailableException notReached(ServerAddress address, String timedOut) {
        Throwable late = new ConnectTimeoutException(timedOut);
        return isLookingUp(address)
                ? new UnavailableException(ConnectionFailure.lateLookup(address, timedOut), late)
                : notConnected(address, late);
    }

    /** Only for the network thread. */
    boolean isLookingUp(ServerAddress address) {
        return names.isLookingUp(address.host());
    }

    private static UnavailableException notConnected(ServerAddress address, Throwable why) {
        return new UnavailableException(ConnectionFailure.notConnected(address, why), why);
    }

    private static UnavailableException handshakeFailed(ServerAddress address, Throwable why) {
        return new UnavailableException(ConnectionFailure.noHandshake(address, why), why);
    }

    /** Returns a future that completes after the TLS handshake, or at once without TLS. */
    private static Future<Channel> handshake(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        return handler == null ? channel.eventLoop().newSucceededFuture(channel) : handler.handshakeFuture();
    }
}
