package io.tidemark.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Responds with 400 at once to a client that mistook the HTTP port for the client port, and otherwise removes itself
 * from the pipeline. The HTTP decoder would wait for the end of a line, and the client would see only a timeout. Runs
 * on the connection's event loop.
 */
final class HttpProtocolGate extends ByteToMessageDecoder {

    /** The first byte of a remoting frame's length. */
    private static final int FRAME = 0x00;

    private static final int TLS_HANDSHAKE = 0x16;

    private static final String RESPONSE = "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    private final boolean expectsTls;
    private boolean rejected;
    private boolean hasReceived;

    /** @param expectsTls whether the next handler is the one for TLS */
    HttpProtocolGate(boolean expectsTls) {
        this.expectsTls = expectsTls;
    }

    /** Returns whether the client has sent a byte. A TCP health check never does. */
    boolean hasReceived() {
        return hasReceived;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        hasReceived = true;
        if (!rejected) {
            int first = in.getUnsignedByte(in.readerIndex());
            if (first != FRAME && (first != TLS_HANDSHAKE || expectsTls)) {
                context.pipeline().remove(this); // passes the bytes on
                return;
            }
            rejected = true;
            context.writeAndFlush(Unpooled.copiedBuffer(RESPONSE, US_ASCII)).addListener(ChannelFutureListener.CLOSE);
        }
        in.skipBytes(in.readableBytes());
    }
}
