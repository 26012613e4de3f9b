package io.tidemark.server.remoting;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.timeout.IdleStateHandler;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.limit.ClientLimits;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.routing.RequestAudit;
import io.tidemark.server.routing.RequestHandlers;
import io.tidemark.server.routing.RequestRouter;
import io.tidemark.server.scan.TableScans;
import io.tidemark.server.settings.ListenSettings;
import io.tidemark.server.verdict.BrokerMembers;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client port: accepts RocketMQ remoting connections and serves them from a store. One thread accepts connections,
 * and each connection belongs to one worker event loop.
 */
public final class RemotingListener implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RemotingListener.class);

    private static final int ACCEPT_BACKLOG = 1_024;
    private static final int CLOSE_MILLIS_MAX = 2_000;
    private static final Duration HANDSHAKE_MAX = Duration.ofSeconds(10);

    private final ListenSettings settings;
    private final @Nullable ServerTls tls;
    private final RequestObserver observer;
    private final TableScans scans;
    private final AccessControl access;
    private final AuditLog audit;
    private final RequestRouter router;
    private final StalledBytes stalled;
    private final ClientLimits limits;
    private final ConnectionBound bound;
    private final BrokerMembers members;

    /** The logs declared below. Each kind of warning is rate-limited separately. */
    private final List<RateLimitedLog> logs = new ArrayList<>();

    private final RateLimitedLog surplusLog = newLog();
    private final RateLimitedLog limitLog = newLog();
    private final RateLimitedLog malformedLog = newLog();
    private final RateLimitedLog stalledLog = newLog();
    private final RateLimitedLog faultLog = newLog();
    private final RateLimitedLog tlsLog = newLog();
    private final EventLoops loops;
    private final ChannelGroup connections;
    private final Channel acceptor;

    private final Future<?> everySecond;

    private RemotingListener(
            ListenSettings settings,
            @Nullable ServerTls tls,
            NodeStore store,
            NodeLag lag,
            String brokerName,
            String clientAddress,
            AccessControl access,
            RequestObserver observer)
            throws ListenException {
        int connectionsMax =
                OpenFileLimit.ofThisProcess(settings.workerThreads()).connections(settings.connectionsMax());
        this.settings = settings;
        this.tls = tls;
        this.observer = observer;
        this.scans = new TableScans(store, settings.frameBytesMax());
        this.access = access;
        this.audit = new AuditLog(store);
        BrokerNames brokers = new BrokerNames(brokerName);
        this.members = new BrokerMembers(store, brokers, access.rejections());
        this.router = new RequestRouter(
                RequestHandlers.of(store, lag, members, brokers, clientAddress, scans, access, observer::backedUp),
                access,
                new RequestAudit(audit));
        this.stalled = new StalledBytes(settings.stalledBytesMax());
        this.limits = new ClientLimits(settings.limits(), access, store, brokers, observer, limitLog, System::nanoTime);
        this.bound = new ConnectionBound(connectionsMax, limits, observer, surplusLog);
        this.loops = EventLoops.start(settings.workerThreads());
        this.connections = new DefaultChannelGroup(loops.acceptor().next());
        this.acceptor = bind();
        this.everySecond = loops.acceptor().scheduleWithFixedDelay(this::runMaintenance, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Binds the port and starts serving.
     *
     * @param brokerName the broker whose positions are the default table, or ""
     * @param clientAddress the address advertised to clients
     * @param access authenticates and authorizes requests
     * @param observer receives events for metrics
     * @param troubles receives warnings about the certificates
     * @throws ListenException if the address cannot be bound, a TLS file is unusable, or the file descriptor limit
     *     allows no connection
     */
    public static RemotingListener start(
            ListenSettings settings,
            NodeStore store,
            NodeLag lag,
            String brokerName,
            String clientAddress,
            AccessControl access,
            RequestObserver observer,
            Troubles troubles)
            throws ListenException {
        return new RemotingListener(
                settings,
                tls(settings, clientAddress, troubles),
                store,
                lag,
                brokerName,
                clientAddress,
                access,
                observer);
    }

    private static @Nullable ServerTls tls(ListenSettings settings, String clientAddress, Troubles troubles)
            throws ListenException {
        if (settings.tls().isEmpty()) {
            return null;
        }
        String host = clientAddress.substring(0, clientAddress.lastIndexOf(':'));
        Duration idle = settings.connectionIdle();
        Duration handshakeMax = idle.compareTo(HANDSHAKE_MAX) < 0 ? idle : HANDSHAKE_MAX;
        return ServerTls.load("clients", settings.tls().get(), Optional.of(host), handshakeMax, troubles);
    }

    /** Returns the bound address, including the port that the system chose if the setting was 0. */
    public InetSocketAddress address() {
        return (InetSocketAddress) acceptor.localAddress();
    }

    /** Returns what the brokers' members have reported. */
    public BrokerMembers brokerMembers() {
        return members;
    }

    /** Returns an entry point for requests that this process sends to its own handlers. */
    public LocalRequests localRequests() {
        return new LocalRequests(router);
    }

    /**
     * Returns an executor that defers a task until the calling event loop has finished its current round of reads. On
     * other threads, it runs the task immediately.
     */
    public Executor afterReading() {
        return new AfterReadExecutor(loops.workers());
    }

    /** Returns the number of open connections. */
    public int connections() {
        return bound.open();
    }

    /** Returns the bytes of partial frames and unread responses that count toward {@code stalledBytesMax}. */
    long stalledBytes() {
        return stalled.bytes();
    }

    /**
     * Logs the rate-limited warnings recorded since the last call. Call once per second, from a thread that may block
     * on the log disk.
     */
    public void writeLog() {
        logs.forEach(RateLimitedLog::write);
    }

    /** Stops accepting connections. Open connections are still served, but their watches fail at once. */
    public void stopAccepting() {
        acceptor.close().awaitUninterruptibly();
        connections.forEach(connection -> connection.pipeline().fireUserEventTriggered(Connection.Event.NODE_STOPPING));
    }

    /** Keeps responding until the clients have moved to other nodes, for at most two seconds. */
    public void awaitLastRequests() {
        LastRequests.await(connections);
    }

    /** Writes the responses that are ready, then closes all connections. */
    @Override
    public void close() {
        stopAccepting();
        everySecond.cancel(false);
        connections.close().awaitUninterruptibly(CLOSE_MILLIS_MAX);
        loops.stop();
        limits.close();
        scans.close();
        audit.close();
        writeLog();
    }

    private Channel bind() throws ListenException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops.acceptor(), loops.workers())
                .channel(loops.channelType())
                .option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(bound)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(settings.writeBufferLowBytes(), settings.writeBufferHighBytes()))
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        begin(channel);
                    }
                });
        ChannelFuture bound =
                bootstrap.bind(settings.address(), settings.port()).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            loops.stop();
            limits.close();
            scans.close();
            audit.close();
            throw new ListenException(
                    "cannot listen on listenAddress=" + settings.address() + " listenPort=" + settings.port() + ": "
                            + bound.cause(),
                    bound.cause());
        }
        return bound.channel();
    }

    private void begin(Channel channel) {
        connections.add(channel);
        channel.pipeline()
                .addLast(new IdleStateHandler(0, 0, settings.connectionIdle().toMillis(), TimeUnit.MILLISECONDS))
                .addLast(new TlsGate(tls, tlsLog, access.rejections()))
                .addLast(new RemotingFrameDecoder(
                        settings.frameBytesMax(),
                        settings.connectionIdle().toNanos(),
                        stalled.share(disconnect(channel, "the client has not finished sending a frame")),
                        malformedLog))
                .addLast(new Connection(
                        channel,
                        router,
                        settings,
                        observer,
                        stalled,
                        disconnect(channel, "the client is not reading its responses"),
                        faultLog));
    }

    private Runnable disconnect(Channel channel, String fault) {
        return () -> {
            stalledLog.warn("closing connection remote=" + channel.remoteAddress() + ": " + fault
                    + ", and stalled clients together exceed stalledBytesMax=" + settings.stalledBytesMax());
            ChannelFuture unused = channel.close();
        };
    }

    /**
     * Removes the limit state of disconnected clients. Also reloads accounts and certificates if they have changed. No
     * new connection is accepted while this method runs.
     */
    private void runMaintenance() {
        limits.tidy();
        access.refresh();
        if (tls != null) {
            tls.refresh();
        }
    }

    private RateLimitedLog newLog() {
        RateLimitedLog log = new RateLimitedLog(LOG);
        logs.add(log);
        return log;
    }
}
