package io.tidemark.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToByteEncoder;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import org.jspecify.annotations.Nullable;

/** Encodes requests as frames, and signs them if there are credentials. Runs on the network thread. */
final class RequestEncoder extends MessageToByteEncoder<RemotingCommand> {

    private final @Nullable Credentials credentials;

    /** @param credentials null to send requests unsigned */
    RequestEncoder(@Nullable Credentials credentials) {
        super(RemotingCommand.class);
        this.credentials = credentials;
    }

    @Override
    protected void encode(ChannelHandlerContext context, RemotingCommand command, ByteBuf frame) {
        frame.writeBytes(RemotingFrameCodec.encode(credentials == null ? command : credentials.sign(command)));
    }
}
