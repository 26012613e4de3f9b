package io.tidemark.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.Map;

/**
 * Recognizes a node's HTTP port and Raft port by the first bytes of their response, and otherwise removes itself from
 * the pipeline. Neither a frame nor a TLS record begins with a letter. Runs on the connection's thread.
 */
final class WrongPortDetector extends ByteToMessageDecoder {

    private static final int PREFIX_BYTES = 4;

    /** By the beginning of the response: see the server's {@code HttpProtocolGate} and {@code PeerProtocolGate}. */
    private static final Map<String, String> PORTS = Map.of("HTTP", "an HTTP port", "RAFT", "a Raft port");

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < PREFIX_BYTES) {
            return;
        }
        String port = PORTS.get(in.toString(in.readerIndex(), PREFIX_BYTES, US_ASCII));
        if (port == null) {
            context.pipeline().remove(this); // passes the bytes on
        } else {
            in.skipBytes(in.readableBytes());
            context.fireExceptionCaught(new WrongPortException("it is " + port));
        }
    }
}
