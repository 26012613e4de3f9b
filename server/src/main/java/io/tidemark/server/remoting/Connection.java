package io.tidemark.server.remoting;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.raft.Watch;
import io.tidemark.server.access.Caller;
import io.tidemark.server.limit.ClientLimits;
import io.tidemark.server.request.ErrorDelivery;
import io.tidemark.server.request.ReadBarrier;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.ResponseSink;
import io.tidemark.server.routing.PluginRelease;
import io.tidemark.server.routing.RequestRouter;
import io.tidemark.server.settings.ListenSettings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: passes its requests to the router and writes the responses. Every method except
 * {@link #completed} runs on the connection's event loop.
 *
 * <p>Responses can come from any thread; most come in bursts from the thread that applies log entries. They are queued,
 * and one event loop task encodes and writes all queued responses with a single flush.
 */
final class Connection extends ChannelInboundHandlerAdapter implements ResponseSink {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** Approximate size of the buffers in which responses are written, in bytes. */
    private static final int WRITE_BYTES = 64 << 10;

    /**
     * Timeout for writing a response that holds a permit, in seconds. For example, the response to a table scan holds a
     * permit of {@code TableScans} until the response is written.
     */
    private static final int WRITE_SECONDS_MAX = 30;

    private final Channel channel;

    /** The client's identity for unsigned requests: its address and certificate, without an account. */
    private Caller caller;

    private final ClientLimits.@Nullable Quota quota;
    private final RequestRouter router;
    private final ReadBarrier barrier;
    private final PluginRelease plugin = new PluginRelease();
    private final OpenWatches watches = new OpenWatches();
    private final ListenSettings settings;
    private final RequestObserver observer;
    private final StalledBytes.Share stalled;
    private final RateLimitedLog faultLog;

    /**
     * Requests that completed on the event loop during the current socket read. Their responses are written when that
     * read ends.
     */
    private final Queue<RequestExchange> completedAtOnce = new ArrayDeque<>();

    /** When the first entry of {@link #completedAtOnce} was added; meaningless while that queue is empty. */
    private long completedAtOnceNanos;

    /** Whether the event loop is currently reading requests from this connection. */
    private boolean inRead;

    private final ResponseQueue completed;

    /** Whether a {@link #drain} task is scheduled. Set by the thread that schedules it. */
    private final AtomicBoolean drainScheduled = new AtomicBoolean();

    /**
     * When the drain task was scheduled. Written by the thread that sets {@link #drainScheduled}, and read before that
     * flag is cleared.
     */
    private long readyNanos;

    /**
     * Number of requests in flight, including oneway requests. {@link #openRequestBytes} is the total size of their
     * frames.
     */
    private int openRequests;

    private long openRequestBytes;

    /** Bytes of responses that were passed to the channel and have not been written to the socket yet. */
    private long unwrittenBytes;

    /** The user events that the listener sends to its connections. */
    enum Event {
        NODE_STOPPING
    }

    /**
     * @param stalledBytes accounts for the response bytes that the client has not read
     * @param disconnect closes the connection if the limit of {@code stalledBytes} requires it
     */
    Connection(
            Channel channel,
            RequestRouter router,
            ListenSettings settings,
            RequestObserver observer,
            StalledBytes stalledBytes,
            Runnable disconnect,
            RateLimitedLog faultLog) {
        this.channel = channel;
        this.caller = Caller.at(channel.remoteAddress());
        this.quota = channel.attr(ClientLimits.QUOTA).get();
        this.router = router;
        this.barrier = router.newBarrier(channel.eventLoop());
        this.settings = settings;
        this.observer = observer;
        this.stalled = stalledBytes.share(disconnect);
        this.completed = new ResponseQueue(stalledBytes, disconnect);
        this.faultLog = faultLog;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        InboundFrame frame = (InboundFrame) message;
        if (frame.command().isResponse()) {
            // The node sends no requests to clients, so a response frame is ignored.
            return;
        }
        inRead = true;
        openRequests++;
        openRequestBytes += frame.bytes();
        router.route(
                frame.command(),
                caller,
                new RequestExchange(this, quota, frame.command(), frame.bytes()),
                barrier,
                plugin);
        // Check the connection's limits after every request, because one wake-up of the event loop may read the socket
        // many times. Requests that were already read are processed even if this pauses reading.
        readOrPause();
    }

    /**
     * Writes the responses that completed during this socket read. They are written here, not in a scheduled task,
     * because a task would run only after all other connections were read, so the responses of all connections would
     * pile up.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        inRead = false;
        if (!completedAtOnce.isEmpty()) {
            write(completedAtOnce::poll, completedAtOnceNanos);
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        readOrPause();
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        watches.cancelAll();
        completed.close();
        context.fireChannelInactive();
    }

    @Override
    public void watch(RequestExchange exchange, Supplier<Watch> start) {
        watches.start(exchange, start);
    }

    @Override
    public void completed(RequestExchange exchange) {
        if (channel.eventLoop().inEventLoop() && inRead) {
            if (completedAtOnce.isEmpty()) {
                completedAtOnceNanos = System.nanoTime();
            }
            completedAtOnce.add(exchange);
            return;
        }
        completed.add(exchange);
        // The plain read avoids a contended compare-and-set when hundreds of responses arrive in a burst.
        if (!drainScheduled.get() && drainScheduled.compareAndSet(false, true)) {
            readyNanos = System.nanoTime();
            try {
                channel.eventLoop().execute(this::drain);
            } catch (RejectedExecutionException e) {
                LOG.debug(
                        "dropping a response to remote={} because the listener is closed", channel.remoteAddress(), e);
            }
        }
    }

    private void drain() {
        long firstReadyNanos = readyNanos;
        // Clear the flag before polling the queue, so that a response added after the last poll schedules a new task.
        drainScheduled.set(false);
        write(completed::poll, firstReadyNanos);
    }

    /**
     * Writes all responses in a queue, and resumes reading if the connection's limits allow it.
     *
     * @param firstReadyNanos when the first of the responses was ready
     */
    private void write(Supplier<@Nullable RequestExchange> responses, long firstReadyNanos) {
        int written = 0;
        ByteBuf buffer = null;
        boolean disconnect = false;
        for (RequestExchange next = responses.get(); next != null; next = responses.get()) {
            written++;
            if (next.error() != null) {
                observer.failed(next.error());
            }
            openRequests--;
            openRequestBytes -= next.frameBytes();
            watches.completed(next);
            barrier.completed(next);
            RemotingCommand response = deliverable(next);
            disconnect |= response == null && next.response() != null;
            if (response != null && channel.isActive()) {
                buffer = add(next.request(), response, buffer);
            }
            next.dropResponse();
            Runnable afterwards = next.afterwards();
            if (buffer != null && (buffer.readableBytes() >= WRITE_BYTES || afterwards != null)) {
                write(buffer, afterwards);
                buffer = null;
            } else if (afterwards != null) {
                afterwards.run();
            }
        }
        if (buffer != null) {
            write(buffer, null);
        }
        channel.flush();
        if (disconnect) {
            ChannelFuture unused = channel.close();
        }
        completed.releaseTaken();
        stalled.set(unwrittenBytes);
        if (written > 0) {
            observer.completed(written, System.nanoTime() - firstReadyNanos);
        }
        readOrPause();
    }

    /**
     * Returns the response in a form that the client cannot misinterpret (see {@link ErrorDelivery}). Returns null for
     * a oneway request. Also returns null if the client must be disconnected instead.
     */
    private @Nullable RemotingCommand deliverable(RequestExchange exchange) {
        RemotingCommand request = exchange.request();
        RemotingCommand response = exchange.response();
        ErrorKind error = exchange.error();
        if (response == null || error == null) {
            return response;
        }
        ErrorDelivery delivery = ErrorDelivery.of(request, error);
        if (delivery == ErrorDelivery.CODE) {
            return response;
        }
        String remark = String.valueOf(response.remark());
        boolean disconnect = delivery == ErrorDelivery.DISCONNECT;
        faultLog.warn((disconnect ? "closing connection" : "returning offset=-2 to") + " remote="
                + channel.remoteAddress() + ": its client (version=" + request.version()
                + ") would interpret an error as \"never committed\", and its offset query failed with " + error + ": "
                + remark);
        return disconnect ? null : ErrorDelivery.unknownOffset(request, error, remark);
    }

    /**
     * Encodes a response into {@code buffer} and returns the buffer. If {@code buffer} is null, allocates a new buffer
     * first. If direct memory is exhausted, closes the connection and returns null.
     */
    private @Nullable ByteBuf add(RemotingCommand request, RemotingCommand response, @Nullable ByteBuf buffer) {
        ByteBuf target = buffer;
        try {
            if (target == null) {
                target = channel.alloc().ioBuffer();
            }
            encode(request, response, target);
            return target;
        } catch (OutOfMemoryError e) {
            // Netty's direct memory limit was reached because other connections hold the memory. The error must come
            // from Netty: an OutOfMemoryError from the JVM itself would have terminated the process. The response is
            // lost, so close the connection instead of letting the client wait for it.
            if (target != null) {
                target.release();
            }
            faultLog.warn(
                    "closing connection remote=" + channel.remoteAddress() + ": out of memory for its responses: " + e);
            ChannelFuture unused = channel.close();
            return null;
        }
    }

    /** Writes a buffer. A failed write closes the channel, so it needs no handling here. */
    private void write(ByteBuf buffer, @Nullable Runnable afterwards) {
        int bytes = buffer.readableBytes();
        unwrittenBytes += bytes;
        ChannelFuture written = channel.write(buffer).addListener(done -> {
            unwrittenBytes -= bytes;
            if (stalled.holdsBytes()) {
                stalled.set(unwrittenBytes);
            }
            if (afterwards != null) {
                afterwards.run();
            }
        });
        if (afterwards != null) {
            Future<?> end =
                    channel.eventLoop().schedule(this::closeOnWriteTimeout, WRITE_SECONDS_MAX, TimeUnit.SECONDS);
            written.addListener(done -> end.cancel(false));
        }
    }

    /**
     * Disconnects a client that does not read a response. The idle timeout is not enough: it never fires while the
     * client keeps sending requests, so the response would hold its permit forever.
     */
    private void closeOnWriteTimeout() {
        faultLog.warn("closing connection remote=" + channel.remoteAddress() + ": the client did not read a response"
                + " within seconds=" + WRITE_SECONDS_MAX);
        ChannelFuture unused = channel.close();
    }

    private void encode(RemotingCommand request, RemotingCommand response, ByteBuf target) {
        try {
            append(response, target);
        } catch (RuntimeException e) {
            // Handlers limit the size of their responses, so this is a bug. The client still gets an error response.
            LOG.error("cannot encode the response to {}", request, e);
            ErrorKind kind = inPlaceOf(response);
            append(
                    RemotingCommand.response(
                            request,
                            kind.code(),
                            "cannot encode the response: " + e.getMessage(),
                            AnswerHeader.error(kind).toFields()),
                    target);
        }
    }

    /**
     * Returns the error to send in place of a response that cannot be encoded. A request that was applied, or may have
     * been, must not be reported as "not applied".
     */
    private static ErrorKind inPlaceOf(RemotingCommand response) {
        int code = response.code();
        return code == ResponseCode.SUCCESS || code == ResponseCode.OUTCOME_UNKNOWN
                ? ErrorKind.OUTCOME_UNKNOWN
                : ErrorKind.INTERNAL;
    }

    private static void append(RemotingCommand response, ByteBuf target) {
        int length = RemotingFrameCodec.encodedLength(response);
        target.ensureWritable(length);
        RemotingFrameCodec.encode(response, target.internalNioBuffer(target.writerIndex(), length));
        target.writerIndex(target.writerIndex() + length);
    }

    /**
     * Applies backpressure by switching auto-read on or off. Reading pauses while the client is not reading its
     * responses, or has too many requests in flight. It resumes once the requests in flight are down to half the limit.
     * Watches do not count as requests in flight, because they can wait for a long time.
     */
    private void readOrPause() {
        boolean reading = channel.config().isAutoRead();
        int divisor = reading ? 1 : 2;
        boolean read = channel.isWritable()
                && openRequests - watches.size() <= settings.connectionRequestsMax() / divisor
                && openRequestBytes <= settings.connectionRequestBytesMax() / divisor;
        if (read != reading) {
            channel.config().setAutoRead(read);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == Event.NODE_STOPPING) {
            watches.failAll();
            return;
        }
        if (event instanceof IdleStateEvent) {
            // A client that waits for a watch is not idle.
            if (watches.size() == 0) {
                LOG.debug("closing connection remote={}: idle timeout", channel.remoteAddress());
                ChannelFuture unused = context.close();
            }
            return;
        }
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls != null && event.equals(SslHandshakeCompletionEvent.SUCCESS)) {
            ServerTls.client(tls).ifPresent(subject -> caller = caller.withCertificate(subject));
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // I/O and TLS errors are caused by the network or the client. TlsGate logs failed handshakes.
        if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
            LOG.debug("closing connection remote={}", channel.remoteAddress(), cause);
        } else {
            faultLog.warn("closing connection remote=" + channel.remoteAddress() + ": " + cause);
            LOG.debug("connection remote={}", channel.remoteAddress(), cause);
        }
        ChannelFuture unused = context.close();
    }
}
