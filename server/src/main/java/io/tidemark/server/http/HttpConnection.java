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
 * One HTTP connection. Its requests are handled one at a time, on pool threads that may block. Everything else runs on
 * the connection's event loop.
 */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /**
     * Timeout for receiving the next complete request, in seconds. Long enough to keep the connection of a Prometheus
     * that scrapes every 15 s.
     */
    static final int REQUEST_SECONDS_MAX = 30;

    private final HttpRouter router;
    private final Executor threads;

    /** Closes the connection on timeout; null while a request is being handled. */
    private @Nullable ScheduledFuture<?> requestTimeout;

    HttpConnection(HttpRouter router, Executor threads) {
        this.router = router;
        this.threads = threads;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        awaitRequest(context);
    }

    /** Returns the time until the request timeout; infinite while a request is being handled. Event loop only. */
    long timeoutRemainingNanos() {
        return requestTimeout == null ? Long.MAX_VALUE : requestTimeout.getDelay(TimeUnit.NANOSECONDS);
    }

    private void awaitRequest(ChannelHandlerContext context) {
        requestTimeout = context.executor().schedule(() -> close(context), REQUEST_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        stopWaiting();
        context.channel().config().setAutoRead(false);
        threads.execute(() -> {
            try {
                router.respond(request, new HttpReply(context.channel()));
                context.executor().execute(() -> awaitNext(context));
            } catch (RejectedExecutionException e) {
                LOG.debug("not reading further requests because the node is stopping", e);
            } catch (Error e) {
                close(context); // reading is paused, so a disconnect would go unnoticed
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
        if (requestTimeout != null) {
            requestTimeout.cancel(false);
            requestTimeout = null;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopWaiting();
        context.fireChannelInactive();
    }

    /** Closes the connection after a network or client error. The router logs internal errors. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("closing connection remote={}", context.channel().remoteAddress(), cause);
        close(context);
    }

    private static void close(ChannelHandlerContext context) {
        ChannelFuture unused = context.close();
    }
}
