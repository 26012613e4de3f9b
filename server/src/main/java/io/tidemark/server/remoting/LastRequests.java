package io.tidemark.server.remoting;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import java.util.concurrent.TimeUnit;

/**
 * Waits until the clients of a stopping node have moved on. A client retries here until it has connected to another node.
 * It can repeat a commit that this node rejects, but one that meets a closing connection has an unknown outcome.
 */
@ChannelHandler.Sharable
final class LastRequests extends ChannelInboundHandlerAdapter {

    /** The Java client's longest pause between two attempts. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final long beganNanos = System.nanoTime();

    /** The time from {@link #beganNanos} to the last read on any connection. */
    private volatile long lastReadNanos;

    private LastRequests() {}

    /** Returns once the connections are closed or quiet, or after two seconds. */
    static void await(ChannelGroup connections) {
        LastRequests requests = new LastRequests();
        connections.forEach(connection -> connection.pipeline().addFirst(requests));
        ChannelGroupFuture closed = connections.newCloseFuture();
        while (!closed.isDone() && requests.nanosLeft() > 0) {
            closed.awaitUninterruptibly(requests.nanosLeft(), TimeUnit.NANOSECONDS);
        }
    }

    private long nanosLeft() {
        return Math.min(lastReadNanos + QUIET_NANOS, WAIT_NANOS_MAX) - (System.nanoTime() - beganNanos);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        lastReadNanos = System.nanoTime() - beganNanos;
        context.fireChannelRead(bytes);
    }
}
