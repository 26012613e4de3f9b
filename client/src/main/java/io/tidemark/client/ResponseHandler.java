package io.tidemark.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import java.io.IOException;

/**
 * Completes the pending request for each response frame. Any other input closes the connection. Runs on the network
 * thread.
 */
final class ResponseHandler extends ChannelInboundHandlerAdapter {

    private final PendingResponses pending;

    ResponseHandler(PendingResponses pending) {
        this.pending = pending;
    }

    /** Creates a decoder that splits the stream into frames and strips their length prefix. */
    static LengthFieldBasedFrameDecoder frameDecoder() {
        return new LengthFieldBasedFrameDecoder(RemotingFrameCodec.FRAME_BYTES_MAX, 0, Integer.BYTES, 0, Integer.BYTES);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws MalformedFrameException, IOException {
        ByteBuf frame = (ByteBuf) message;
        try {
            RemotingCommand response = RemotingFrameCodec.decode(frame.nioBuffer());
            if (!response.isResponse()) {
                throw new IOException("expected a response, got " + response);
            }
            pending.complete(response);
        } finally {
            frame.release();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        pending.endsBy(cause);
        // channelInactive fails the pending requests.
        ChannelFuture unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        pending.failAll();
    }
}
