package io.tidemark.server.remoting;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one connection's bytes into {@link InboundFrame}s, on its event loop. A frame's length is validated before
 * its content is buffered. A malformed frame closes the connection, because the bytes after it cannot be trusted.
 */
final class RemotingFrameDecoder extends ByteToMessageDecoder {

    private static final int LENGTH_BYTES = Integer.BYTES;

    /**
     * Smallest partial frame that counts toward {@link StalledBytes}, in bytes. Smaller frames need no accounting,
     * because the connection limit already bounds their total size.
     */
    private static final int STALLED_BYTES_MIN = 4 << 10;

    private final int frameBytesMax;
    private final long frameNanosMax;
    private final StalledBytes.Share stalled;
    private final RateLimitedLog malformedLog;

    /** When the current partial frame was first seen; valid only while {@link #frameBegan} is true. */
    private long frameBeganNanos;

    private boolean frameBegan;

    /** Set by the first malformed or rejected frame. All later bytes are discarded. */
    private boolean broken;

    /**
     * @param frameNanosMax the longest time allowed between a frame's first and last byte
     * @param stalled accounts for the buffered bytes of a partial frame
     */
    RemotingFrameDecoder(
            int frameBytesMax, long frameNanosMax, StalledBytes.Share stalled, RateLimitedLog malformedLog) {
        this.frameBytesMax = frameBytesMax;
        this.frameNanosMax = frameNanosMax;
        this.stalled = stalled;
        this.malformedLog = malformedLog;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (broken) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            InboundFrame frame = next(in);
            if (frame != null) {
                out.add(frame);
            }
        } catch (MalformedFrameException | RejectedFrameException e) {
            broken = true;
            in.skipBytes(in.readableBytes());
            malformedLog.warn("closing connection remote=" + context.channel().remoteAddress() + ": " + e.getMessage());
            ChannelFuture unused = context.close();
        }
    }

    private @Nullable InboundFrame next(ByteBuf in) throws MalformedFrameException, RejectedFrameException {
        int readable = in.readableBytes();
        if (readable < LENGTH_BYTES) {
            awaitRest();
            return null;
        }
        int length = in.getInt(in.readerIndex());
        RemotingFrameCodec.checkLength(length);
        if (length > frameBytesMax - LENGTH_BYTES) {
            throw new RejectedFrameException(
                    "length=" + length + ", expected at most " + (frameBytesMax - LENGTH_BYTES));
        }
        if (readable - LENGTH_BYTES < length) {
            awaitRest();
            stalled.set(readable < STALLED_BYTES_MIN ? 0 : readable);
            return null;
        }
        int start = in.readerIndex() + LENGTH_BYTES;
        RemotingCommand command = RemotingFrameCodec.decode(in.internalNioBuffer(start, length));
        in.skipBytes(LENGTH_BYTES + length);
        frameBegan = false;
        stalled.set(0);
        return new InboundFrame(command, LENGTH_BYTES + length);
    }

    /** Times a partial frame, so that a client that trickles bytes cannot hold its connection forever. */
    private void awaitRest() throws RejectedFrameException {
        long now = System.nanoTime();
        if (!frameBegan) {
            frameBegan = true;
            frameBeganNanos = now;
        } else if (now - frameBeganNanos > frameNanosMax) {
            throw new RejectedFrameException(
                    "a frame is still incomplete after millis=" + (now - frameBeganNanos) / 1_000_000);
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        stalled.set(0);
    }

    /** A frame that may be well-formed, but is too large or arrives too slowly. */
    private static final class RejectedFrameException extends Exception {

        private static final long serialVersionUID = 1L;

        RejectedFrameException(String message) {
            super(message);
        }
    }
}
