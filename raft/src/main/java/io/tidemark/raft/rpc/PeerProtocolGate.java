package io.tidemark.raft.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.alipay.remoting.rpc.protocol.RpcProtocol;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Sends one line to a client that mistook the Raft port for another port, and closes its connection. For a node it
 * removes itself from the pipeline. With TLS it sees only connections that have passed the handshake. Runs on the
 * connection's event loop.
 */
final class PeerProtocolGate extends ByteToMessageDecoder {

    /** Tidemark's client recognizes the first word. */
    private static final String RESPONSE = "RAFT port: for nodes only\n";

    private boolean rejected;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!rejected) {
            byte protocol = in.getByte(in.readerIndex());
            if (protocol == RpcProtocol.PROTOCOL_CODE || protocol == RpcProtocolV2.PROTOCOL_CODE) {
                context.pipeline().remove(this); // passes the bytes on
                return;
            }
            rejected = true;
            context.writeAndFlush(Unpooled.copiedBuffer(RESPONSE, US_ASCII)).addListener(ChannelFutureListener.CLOSE);
        }
        in.skipBytes(in.readableBytes());
    }
}
