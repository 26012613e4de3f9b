package io.tidemark.server.remoting;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * A server-side TLS handler that lets a rejected client read the reason.
 *
 * <p>With TLS 1.3, a client sends its first requests before the server has validated its certificate. If those bytes
 * arrive after the socket is closed, the kernel sends a TCP reset. The client's writes then fail, and it may never read
 * the TLS alert, so it cannot know that none of its requests was processed. This handler therefore shuts down only its
 * output, and discards input until the client closes the connection or {@link #LINGER_MILLIS_MAX} has passed.
 */
final class RejectingSslHandler extends SslHandler {

    private static final long LINGER_MILLIS_MAX = 1_000;

    RejectingSslHandler(SSLEngine engine) {
        super(engine);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        context.pipeline().addBefore(context.name(), null, new LingeringClose());
        super.handlerAdded(context);
    }

    /** Returns whether the handshake failed with an alert. No alert is sent if the client disconnected or timed out. */
    private boolean hasRejected() {
        Throwable cause = handshakeFuture().cause();
        return cause instanceof SSLException && !(cause instanceof SslHandshakeTimeoutException);
    }

    /** Sits between the socket and the TLS handler, and delays the close after a rejected handshake. */
    @SuppressWarnings("FutureReturnValueIgnored") // The channel's close future reports the outcome.
    private final class LingeringClose extends ChannelDuplexHandler {

        private boolean lingers;

        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            if (!hasRejected() || !(context.channel() instanceof DuplexChannel channel)) {
                context.close(promise);
                return;
            }
            channel.closeFuture().addListener(closed -> promise.trySuccess());
            if (!lingers) {
                lingers = true;
                channel.shutdownOutput();
                Future<?> end =
                        context.executor().schedule(() -> context.close(), LINGER_MILLIS_MAX, TimeUnit.MILLISECONDS);
                channel.closeFuture().addListener(closed -> end.cancel(false));
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (lingers) {
                ReferenceCountUtil.release(message);
            } else {
                context.fireChannelRead(message);
            }
        }
    }
}
