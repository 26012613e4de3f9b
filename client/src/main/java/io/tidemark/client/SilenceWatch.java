package io.tidemark.client;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection whose node stays silent while requests are pending. After half of {@code silenceMax} without a
 * byte, it sends a status request, to which a live node responds at once. After another silent half, it closes the
 * connection.
 *
 * <p>It closes with a TCP reset. After a normal close the kernel would keep sending buffered data, and a commit could
 * arrive long after the client has moved to another node.
 */
final class SilenceWatch extends IdleStateHandler {

    /** Matches no pending request, so the probe's response is dropped. */
    private static final int PROBE_OPAQUE = -1;

    private final Duration silenceMax;
    private final PendingResponses pending;
    private boolean asked;

    SilenceWatch(Duration silenceMax, PendingResponses pending) {
        super(silenceMax.toNanos() / 2, 0, 0, TimeUnit.NANOSECONDS);
        this.silenceMax = silenceMax;
        this.pending = pending;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        asked = false;
        super.channelRead(context, bytes);
    }

    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
        if (pending.isEmpty()) {
            asked = false;
        } else if (asked) {
            context.channel().config().setOption(ChannelOption.SO_LINGER, 0);
            context.fireExceptionCaught(new IOException("silent for " + silenceMax.toMillis() + " ms"));
        } else {
            asked = true;
            context.channel()
                    .writeAndFlush(Request.status().toCommand(PROBE_OPAQUE))
                    .addListener(written -> {
                        if (!written.isSuccess()) {
                            context.fireExceptionCaught(written.cause());
                        }
                    });
        }
    }
}
