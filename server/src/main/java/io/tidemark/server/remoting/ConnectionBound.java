package io.tidemark.server.remoting;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tidemark.server.limit.ClientLimits;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds the connections of a listener, all together and those of each address: sits before the acceptor and closes
 * those beyond, before anything is set up for them. On the acceptor's event loop; connections end on their own.
 */
@Sharable
final class ConnectionBound extends ChannelInboundHandlerAdapter {

    private final int connectionsMax;
    private final ClientLimits limits;
    private final RequestObserver observer;
    private final RateLimitedLog surplusLog;

    /** Invariant: 0 <= open <= connectionsMax. */
    private final AtomicInteger open = new AtomicInteger();

    ConnectionBound(int connectionsMax, ClientLimits limits, RequestObserver observer, RateLimitedLog surplusLog) {
        this.connectionsMax = connectionsMax;
        this.limits = limits;
        this.observer = observer;
        this.surplusLog = surplusLog;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel connection = (Channel) message;
        // Only this thread counts up, so looking first and counting then is safe.
        if (open.get() >= connectionsMax) {
            observer.limited(ClientLimit.CONNECTIONS);
            surplusLog.warn("closing connection remote=" + connection.remoteAddress() + ": the node has reached connectionsMax=" + connectionsMax);
            connection.unsafe().closeForcibly();
            return;
        }
        ClientLimits.Quota quota = limits.connect(connection);
        if (quota == null) {
            connection.unsafe().closeForcibly();
            return;
        }
        connection.attr(ClientLimits.QUOTA).set(quota);
        open.incrementAndGet();
        connection.closeFuture().addListener(closed -> open.decrementAndGet());
        context.fireChannelRead(connection);
    }

    int open() {
        return open.get();
    }
}
