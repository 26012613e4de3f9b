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
import io.tidemark.server.access.Caller;
import io.tidemark.server.limit.ClientLimits;
import io.tidemark.server.request.ErrorDelivery;
import io.tidemark.server.request.ReadBarrier;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.ResponseSink;
import io.tidemark.server.routing.RequestRouter;
import io.tidemark.server.settings.ListenSettings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection: hands its requests to the router and writes the answers. Everything but {@link #answered}
 * belongs to the connection's event loop.
 *
 * <p>Answers come from any thread, most of them many at a time from the one that applies log entries. They are queued,
 * and one task on the event loop encodes and writes all that are there with one flush.
 */
final class Connection extends ChannelInboundHandlerAdapter implements ResponseSink {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** Answers are written in pieces of about this size. */
    private static final int WRITE_BYTES = 64 << 10;

    /** Within which a client has to take an answer that keeps a place until then, as in {@code TableScans}. */
    private static final int WRITE_SECONDS_MAX = 30;

    private final Channel channel;

    /** Who asks here, as long as no account signs. */
    private Caller caller;

    private final ClientLimits.@Nullable Quota quota;
    private final RequestRouter router;
    private final ReadBarrier barrier;
    private final ListenSettings settings;
    private final RequestObserver observer;
    private final StalledBytes.Share stalled;
    private final RateLimitedLog faultLog;

    /** What was answered while requests are being read; it is written when that ends. */
    private final Queue<RequestExchange> answeredAtOnce = new ArrayDeque<>();

    /** When the first of them was; means nothing without any. */
    private long answeredAtOnceNanos;

    /** Whether requests are being read. */
    private boolean inRead;

    private final Queue<RequestExchange> answered = new ConcurrentLinkedQueue<>();

    /** Whether the task that empties the queue is on its way; set by whoever puts it there. */
    private final AtomicBoolean drainScheduled = new AtomicBoolean();

    /** When it was put there; written by whoever does that, and read before the next one may. */
    private long readyNanos;

    /** Requests, oneway ones too, that no handler has answered yet, and the bytes of their frames. */
    private int openRequests;

    private long openRequestBytes;

    /** Answers that were handed to the channel, and that the client has not taken. */
    private long unwrittenBytes;

    /** @param stalled told what the client does not take of its answers */
    Connection(
            Channel channel,
            RequestRouter router,
            ListenSettings settings,
            RequestObserver observer,
            StalledBytes.Share stalled,
            RateLimitedLog faultLog) {
        this.channel = channel;
        this.caller = Caller.at(channel.remoteAddress());
        this.quota = channel.attr(ClientLimits.QUOTA).get();
        this.router = router;
        this.barrier = router.newBarrier(channel.eventLoop());
        this.settings = settings;
        this.observer = observer;
        this.stalled = stalled;
        this.faultLog = faultLog;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        InboundFrame frame = (InboundFrame) message;
        if (frame.command().isResponse()) {
            // Nothing was asked of this client, so nothing waits for it.
            return;
        }
        inRead = true;
        openRequests++;
        openRequestBytes += frame.bytes();
        router.route(
                frame.command(), caller, new RequestExchange(this, quota, frame.command(), frame.bytes()), barrier);
        // After each, since one wake-up may read many times; what a single read brought is taken in any case.
        readOrPause();
    }

    /**
     * Writes what was answered meanwhile. A task would come after the reading of all other connections, and so let the
     * answers of all of them pile up.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        inRead = false;
        if (!answeredAtOnce.isEmpty()) {
            write(answeredAtOnce, answeredAtOnceNanos);
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        readOrPause();
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void answered(RequestExchange exchange) {
        if (channel.eventLoop().inEventLoop() && inRead) {
            if (answeredAtOnce.isEmpty()) {
                answeredAtOnceNanos = System.nanoTime();
            }
            answeredAtOnce.add(exchange);
            return;
        }
        answered.add(exchange);
        // Looking first saves a contended write while answers come in their hundreds.
        if (!drainScheduled.get() && drainScheduled.compareAndSet(false, true)) {
            readyNanos = System.nanoTime();
            try {
                channel.eventLoop().execute(this::drain);
            } catch (RejectedExecutionException e) {
                LOG.debug("dropping a response to remote={} because the listener is closed", channel.remoteAddress(), e);
            }
        }
    }

    private void drain() {
        long firstReadyNanos = readyNanos;
        // Before the queue is looked at: an answer that comes after the last look schedules a task of its own.
        drainScheduled.set(false);
        write(answered, firstReadyNanos);
    }

    /** Writes all answers of a queue, the first of which was ready at {@code firstReadyNanos}, and reads on if it may. */
    private void write(Queue<RequestExchange> answers, long firstReadyNanos) {
        int written = 0;
        ByteBuf piece = null;
        boolean disconnect = false;
        for (RequestExchange next = answers.poll(); next != null; next = answers.poll()) {
            written++;
            if (next.error() != null) {
                observer.failed(next.error());
            }
            openRequests--;
            openRequestBytes -= next.frameBytes();
            barrier.answered(next);
            RemotingCommand response = deliverable(next);
            disconnect |= response == null && next.response() != null;
            if (response != null && channel.isActive()) {
                piece = add(next.request(), response, piece);
            }
            Runnable afterwards = next.afterwards();
            if (piece != null && (piece.readableBytes() >= WRITE_BYTES || afterwards != null)) {
                write(piece, afterwards);
                piece = null;
            } else if (afterwards != null) {
                afterwards.run();
            }
        }
        if (piece != null) {
            write(piece, null);
        }
        channel.flush();
        if (disconnect) {
            ChannelFuture unused = channel.close();
        }
        stalled.set(unwrittenBytes);
        if (written > 0) {
            observer.answered(written, System.nanoTime() - firstReadyNanos);
        }
        readOrPause();
    }

    /** Returns the response in a form that the client does not misread; null for a oneway request, and to disconnect. */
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

    /** Adds an answer to a piece, or to a new one; null when there is no memory for it, and the connection is closed. */
    private @Nullable ByteBuf add(RemotingCommand request, RemotingCommand response, @Nullable ByteBuf piece) {
        ByteBuf target = piece;
        try {
            if (target == null) {
                target = channel.alloc().ioBuffer();
            }
            encode(request, response, target);
            return target;
        } catch (OutOfMemoryError e) {
            // Netty's bound on direct memory, which other connections hold; the JVM's own error ends the process. The
            // answer is lost, and the client shall not wait for it.
            if (target != null) {
                target.release();
            }
            faultLog.warn("closing connection remote=" + channel.remoteAddress() + ": out of memory for its responses: " + e);
            ChannelFuture unused = channel.close();
            return null;
        }
    }

    /** A write that fails closes the channel, which is all there is to do about it. */
    private void write(ByteBuf piece, @Nullable Runnable afterwards) {
        int bytes = piece.readableBytes();
        unwrittenBytes += bytes;
        ChannelFuture written = channel.write(piece).addListener(done -> {
            unwrittenBytes -= bytes;
            if (stalled.isSome()) {
                stalled.set(unwrittenBytes);
            }
            if (afterwards != null) {
                afterwards.run();
            }
        });
        if (afterwards != null) {
            Future<?> end = channel.eventLoop().schedule(this::closeUntaken, WRITE_SECONDS_MAX, TimeUnit.SECONDS);
            written.addListener(done -> end.cancel(false));
        }
    }

    /** Who reads nothing and goes on asking is never idle, and would keep the answer's place from others for ever. */
    private void closeUntaken() {
        faultLog.warn("closing connection remote=" + channel.remoteAddress() + ": the client did not read a response"
                + " within seconds=" + WRITE_SECONDS_MAX);
        ChannelFuture unused = channel.close();
    }

    private void encode(RemotingCommand request, RemotingCommand response, ByteBuf target) {
        try {
            append(response, target);
        } catch (RuntimeException e) {
            // The handlers bound what they answer, so this is a mistake of ours; the client still gets its answer.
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

    /** What to say when an answer cannot be told: what it says to be done, or perhaps done, must not become "not done". */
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
     * Reads on, or leaves what comes in to TCP: while the client takes no answers, and while it has too many requests
     * open. Paused for those, a connection is read again when half of them are answered.
     */
    private void readOrPause() {
        boolean reading = channel.config().isAutoRead();
        int divisor = reading ? 1 : 2;
        boolean read = channel.isWritable()
                && openRequests <= settings.connectionRequestsMax() / divisor
                && openRequestBytes <= settings.connectionRequestBytesMax() / divisor;
        if (read != reading) {
            channel.config().setAutoRead(read);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            LOG.debug("closing connection remote={}: idle timeout", channel.remoteAddress());
            ChannelFuture unused = context.close();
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
        // TLS that broke is the network's or the client's doing, too; what was not agreed on, TlsGate tells.
        if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
            LOG.debug("closing connection remote={}", channel.remoteAddress(), cause);
        } else {
            faultLog.warn("closing connection remote=" + channel.remoteAddress() + ": " + cause);
            LOG.debug("connection remote={}", channel.remoteAddress(), cause);
        }
        ChannelFuture unused = context.close();
    }
}
