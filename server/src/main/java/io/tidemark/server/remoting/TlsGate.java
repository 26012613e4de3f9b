package io.tidemark.server.remoting;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.tidemark.server.access.Caller;
import io.tidemark.server.access.Rejections;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects TLS from a connection's first byte, as RocketMQ's server does, and accepts or closes the connection according
 * to {@code tls.server.mode}. It then replaces itself with the TLS handler, or removes itself for a plaintext
 * connection. Runs on the connection's event loop.
 */
final class TlsGate extends ByteToMessageDecoder {

    /** First byte of a TLS handshake. A remoting frame starts with its length, whose first byte is 0 or 1. */
    private static final int HANDSHAKE_RECORD = 0x16;

    /** Null if TLS is disabled. */
    private final @Nullable ServerTls tls;

    private final RateLimitedLog rejectionLog;
    private final Rejections rejections;
    private boolean rejected;

    /** Closes a connection that sends nothing. Scheduled only if TLS is enforced. */
    private @Nullable Future<?> handshakeTimeout;

    TlsGate(@Nullable ServerTls tls, RateLimitedLog rejectionLog, Rejections rejections) {
        this.rejections = rejections;
        this.tls = tls;
        this.rejectionLog = rejectionLog;
    }

    /** Starts the handshake timeout, so that a silent, unauthenticated client is closed before the idle timeout. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (tls != null && tls.enforced()) {
            handshakeTimeout = context.executor()
                    .schedule(
                            () -> {
                                reject(context, "the client did not start a TLS handshake in time");
                                ChannelFuture unused = context.close();
                            },
                            tls.handshakeMillisMax(),
                            TimeUnit.MILLISECONDS);
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (handshakeTimeout != null) {
            handshakeTimeout.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (rejected) {
            in.skipBytes(in.readableBytes());
            return;
        }
        boolean encrypted = in.getUnsignedByte(in.readerIndex()) == HANDSHAKE_RECORD;
        Caller client = Caller.at(context.channel().remoteAddress());
        // Netty passes the buffered bytes to the next handler when this one is removed.
        if (encrypted && tls != null) {
            context.pipeline().replace(this, null, tls.newHandler(context.alloc(), reason -> {
                rejections.add(client, Rejections.Reason.TLS_FAILED);
                reject(context, reason);
            }));
        } else if (!encrypted && (tls == null || !tls.enforced())) {
            context.pipeline().remove(this);
        } else {
            rejected = true;
            rejections.add(client, encrypted ? Rejections.Reason.TLS_DISABLED : Rejections.Reason.TLS_REQUIRED);
            in.skipBytes(in.readableBytes());
            reject(
                    context,
                    encrypted
                            ? "the client uses TLS, but tls.server.mode=disabled"
                            : "the client does not use TLS, but tls.server.mode=enforcing");
            ChannelFuture unused = context.close();
        }
    }

    private void reject(ChannelHandlerContext context, String reason) {
        rejectionLog.warn("closing connection remote=" + context.channel().remoteAddress() + ": " + reason);
    }
}
