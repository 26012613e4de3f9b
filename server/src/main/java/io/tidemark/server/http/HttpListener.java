package io.tidemark.server.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.access.Caller;
import io.tidemark.server.remoting.ListenException;
import io.tidemark.server.remoting.RateLimitedLog;
import io.tidemark.server.remoting.ServerTls;
import io.tidemark.server.settings.HttpSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for HTTP requests, on threads of its own: nothing here touches the event loops of the clients' port. One
 * reads and writes, and each request is answered on another, which may wait.
 */
public final class HttpListener implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    /**
     * One more takes the place of who has asked nothing for longest, or is closed as it is accepted while all are being
     * answered. There are as many threads at the most, since each asks one thing at a time.
     */
    private static final int CONNECTIONS_MAX = 64;

    /** So that one host which asks much, or a page left open many times, leaves places for the others. */
    private static final int CONNECTIONS_OF_ADDRESS_MAX = 32;

    private static final int LINE_BYTES_MAX = 8 << 10;

    /** Browsers send a host's cookies to all of its ports. */
    private static final int HEADER_BYTES_MAX = 32 << 10;

    /** Nothing is asked for with a body; a short one is told so, and a longer one that it is too long. */
    private static final int BODY_BYTES_MAX = 8 << 10;

    private static final Duration HANDSHAKE_MAX = Duration.ofSeconds(10);
    private static final int STOP_MILLIS_MAX = 2_000;

    private final HttpRouter router;
    private final @Nullable ServerTls tls;
    private final RateLimitedLog refusalLog = new RateLimitedLog(LOG);
    private final EventLoopGroup loop = new NioEventLoopGroup(1, new DefaultThreadFactory("tidemark-http-loop", true));
    private final ExecutorService threads = Executors.newCachedThreadPool(Threads.factory("tidemark-http"));
    private final ChannelGroup connections = new DefaultChannelGroup(loop.next());
    private final Channel acceptor;

    private HttpListener(HttpRouter router, @Nullable ServerTls tls, InetSocketAddress address, HttpSettings settings)
            throws ListenException {
        this.router = router;
        this.tls = tls;
        this.acceptor = bind(address, settings);
        if (tls != null) {
            var unused = loop.scheduleWithFixedDelay(tls::refresh, 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Starts a listener without authentication. */
    public static HttpListener start(HttpSettings settings, Map<String, HttpResource> resources, Troubles troubles)
            throws ListenException {
        return start(settings, resources, HttpAuthentication.OFF, troubles);
    }

    /**
     * Binds the port and begins to answer.
     *
     * @param resources by their paths, see {@link HttpRouter}
     * @param troubles told what of the certificate needs a person's eye
     * @throws ListenException names the address, or the file of TLS, and why it cannot be had
     */
    public static HttpListener start(
            HttpSettings settings,
            Map<String, HttpResource> resources,
            HttpAuthentication authentication,
            Troubles troubles)
            throws ListenException {
        InetSocketAddress address = new InetSocketAddress(settings.address(), settings.port());
        HttpRouter router = new HttpRouter(resources, ServedHosts.of(address, settings.address()), authentication);
        ServerTls tls = settings.tls().isEmpty()
                ? null
                : ServerTls.load("HTTP", settings.tls().get(), Optional.empty(), HANDSHAKE_MAX, troubles);
        return new HttpListener(router, tls, address, settings);
    }

    private Channel bind(InetSocketAddress address, HttpSettings settings) throws ListenException {
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        begin(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            stopThreads();
            throw new ListenException(
                    "cannot listen on httpAddress=" + settings.address() + " httpPort=" + settings.port() + ": "
                            + bound.cause(),
                    bound.cause());
        }
        return bound.channel();
    }

    private void begin(Channel channel) {
        Caller client = Caller.at(channel.remoteAddress());
        Predicate<Channel> isClients = other -> Caller.at(other.remoteAddress()).equals(client);
        if (connections.stream().filter(isClients).count() >= CONNECTIONS_OF_ADDRESS_MAX
                && !endLongestSilence(isClients)) {
            refuse(channel, "its address already has " + CONNECTIONS_OF_ADDRESS_MAX + " HTTP connections");
            channel.unsafe().closeForcibly();
            return;
        }
        if (connections.size() >= CONNECTIONS_MAX && !endLongestSilence(other -> true)) {
            refuse(channel, "the node already has " + CONNECTIONS_MAX + " HTTP connections");
            channel.unsafe().closeForcibly();
            return;
        }
        connections.add(channel);
        ChannelPipeline pipeline = channel.pipeline();
        if (tls != null) {
            pipeline.addLast(
                    new HttpProtocolGate(true), tls.newHandler(channel.alloc(), reason -> refuse(channel, reason)));
        }
        pipeline.addLast(new HttpProtocolGate(false))
                .addLast(new HttpServerCodec(LINE_BYTES_MAX, HEADER_BYTES_MAX, BODY_BYTES_MAX))
                .addLast(new HttpServerKeepAliveHandler())
                .addLast(new FlowControlHandler()) // before who may answer 413, which must not overtake an answer
                .addLast(new HttpObjectAggregator(BODY_BYTES_MAX))
                .addLast(new HttpConnection(router, threads));
    }

    /** Closes that one of these connections on which nothing was asked for longest; false when all are being answered. */
    private boolean endLongestSilence(Predicate<Channel> ofThese) {
        Optional<Channel> silent = connections.stream()
                .filter(ofThese)
                .filter(connection -> patienceNanos(connection) < Long.MAX_VALUE)
                .min(Comparator.comparingLong(HttpListener::patienceNanos));
        silent.ifPresent(channel -> {
            connections.remove(channel); // it may linger, and gives up its place now
            ChannelFuture unused = channel.close();
        });
        return silent.isPresent();
    }

    private static long patienceNanos(Channel connection) {
        HttpConnection handler = connection.pipeline().get(HttpConnection.class);
        return handler == null ? Long.MAX_VALUE : handler.patienceNanos();
    }

    private void refuse(Channel channel, String reason) {
        refusalLog.warn("closing connection remote=" + channel.remoteAddress() + ": " + reason);
    }

    /** Where it listens, also when the settings left the port to the system. */
    public InetSocketAddress address() {
        return (InetSocketAddress) acceptor.localAddress();
    }

    /**
     * Writes why clients were refused since it was called last; to be called once a second, by a thread that may wait for the
     * log's disk.
     */
    public void writeLog() {
        refusalLog.write();
    }

    /** Ends with whatever is being answered; who was just refused TLS has a second to read why. */
    @Override
    public void close() {
        acceptor.close().awaitUninterruptibly();
        connections.close().awaitUninterruptibly(STOP_MILLIS_MAX);
        stopThreads();
        writeLog();
    }

    private void stopThreads() {
        threads.shutdownNow();
        loop.shutdownGracefully(0, STOP_MILLIS_MAX, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
