package io.tidemark.server.remoting;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells by a connection's first byte whether it speaks TLS, as RocketMQ's server does, and lets it in or closes it as
 * {@code tls.server.mode} says. Then it makes place for TLS, or for nothing. On the connection's event loop.
 */
final class TlsGate extends ByteToMessageDecoder {

    /** Begins each handshake. A frame begins with its length, whose first byte is 0 or 1. */
    private static final int HANDSHAKE_RECORD = 0x16;

    /** Null: the listener speaks no TLS. */
    private final @Nullable ServerTls tls;

    private final RateLimitedLog refusalLog;
    private boolean refused;

    /** Ends a connection that says nothing; only where TLS has to begin. */
    private @Nullable Future<?> silenceLimit;

    TlsGate(@Nullable ServerTls tls, RateLimitedLog refusalLog) {
        this.tls = tls;
        this.refusalLog = refusalLog;
    }

    /** A stranger who says nothing must not hold one of the connections for as long as a client may idle. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (tls != null && tls.enforced()) {
            silenceLimit = context.executor()
                    .schedule(
                            () -> {
                                refuse(context, "the client did not start a TLS handshake in time");
                                ChannelFuture unused = context.close();
                            },
                            tls.handshakeMillisMax(),
                            TimeUnit.MILLISECONDS);
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (silenceLimit != null) {
            silenceLimit.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        boolean encrypted = in.getUnsignedByte(in.readerIndex()) == HANDSHAKE_RECORD;
        // What has come so far is handed to the next handler as this one goes.
        if (encrypted && tls != null) {
            context.pipeline().replace(this, null, tls.newHandler(context.alloc(), reason -> refuse(context, reason)));
        } else if (!encrypted && (tls == null || !tls.enforced())) {
            context.pipeline().remove(this);
        } else {
            refused = true;
            in.skipBytes(in.readableBytes());
            refuse(
                    context,
                    encrypted
                            ? "the client uses TLS, but tls.server.mode=disabled"
                            : "the client does not use TLS, but tls.server.mode=enforcing");
            ChannelFuture unused = context.close();
        }
    }

    private void refuse(ChannelHandlerContext context, String reason) {
        refusalLog.warn("closing connection remote=" + context.channel().remoteAddress() + ": " + reason);
    }
}
