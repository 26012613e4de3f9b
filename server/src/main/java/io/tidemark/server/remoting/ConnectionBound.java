package io.tidemark.server.remoting;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tidemark.server.limit.ClientLimits;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Enforces the total and per-address connection limits of a listener. It precedes the acceptor in the pipeline and
 * closes excess connections before anything is allocated for them. Runs on the acceptor's event loop; the count is
 * decremented on each connection's own event loop.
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
        // Only this thread increments the count, so checking first and incrementing later is safe.
        if (open.get() >= connectionsMax) {
            observer.limited(ClientLimit.CONNECTIONS);
            surplusLog.warn("closing connection remote=" + connection.remoteAddress()
                    + ": the node has reached connectionsMax=" + connectionsMax);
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
