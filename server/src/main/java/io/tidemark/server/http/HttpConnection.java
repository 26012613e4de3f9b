package io.tidemark.server.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. Its requests are answered one after the other, on threads that may wait; all else is on the
 * connection's event loop.
 */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /**
     * For so long a client may say nothing, or take to say it all. Prometheus asks every 15 s, and its connection
     * stays.
     */
    static final int REQUEST_SECONDS_MAX = 30;

    private final HttpRouter router;
    private final Executor threads;

    /** Ends the connection; null while a request is being answered. */
    private @Nullable ScheduledFuture<?> silenceLimit;

    HttpConnection(HttpRouter router, Executor threads) {
        this.router = router;
        this.threads = threads;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        awaitRequest(context);
    }

    /** For how long the client may yet say nothing; infinite while it is being answered. On the event loop. */
    long patienceNanos() {
        return silenceLimit == null ? Long.MAX_VALUE : silenceLimit.getDelay(TimeUnit.NANOSECONDS);
    }

    private void awaitRequest(ChannelHandlerContext context) {
        silenceLimit = context.executor().schedule(() -> close(context), REQUEST_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        stopWaiting();
        context.channel().config().setAutoRead(false);
        threads.execute(() -> {
            try {
                router.answer(request, new HttpReply(context.channel()));
                context.executor().execute(() -> awaitNext(context));
            } catch (RejectedExecutionException e) {
                LOG.debug("not reading further requests because the node is stopping", e);
            } catch (Error e) {
                close(context); // nobody would notice otherwise that its client has gone
                throw e;
            }
        });
    }

    private void awaitNext(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            awaitRequest(context);
            context.channel().config().setAutoRead(true);
        }
    }

    private void stopWaiting() {
        if (silenceLimit != null) {
            silenceLimit.cancel(false);
            silenceLimit = null;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopWaiting();
        context.fireChannelInactive();
    }

    /** The network's doing, or the client's; mistakes of ours are told by the router. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("closing connection remote={}", context.channel().remoteAddress(), cause);
        close(context);
    }

    private static void close(ChannelHandlerContext context) {
        ChannelFuture unused = context.close();
    }
}
