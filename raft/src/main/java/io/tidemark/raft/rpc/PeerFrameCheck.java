package io.tidemark.raft.rpc;

import com.alipay.remoting.CommandCode;
import com.alipay.remoting.config.switches.ProtocolSwitch;
import com.alipay.remoting.rpc.RpcCommandType;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes on only whole, intact frames from another node, and closes the connection at the first corrupt one. Runs on the
 * connection's event loop.
 *
 * <p>bolt's own check is not enough, because it trusts the header. A flipped bit there can turn the check off, or leave
 * bolt waiting forever for the rest of the frame.
 *
 * <pre>
 * request   protocol version type code:2 version id:4 codec switches timeout:4 lengths:2,2,4 class header content crc:4
 * response  protocol version type code:2 version id:4 codec switches status:2  lengths:2,2,4 class header content crc:4
 * </pre>
 */
final class PeerFrameCheck extends ByteToMessageDecoder {

    private static final Logger LOG = LoggerFactory.getLogger(PeerFrameCheck.class);

    /** JRaft's request timeout. No sender waits for a frame that takes longer. */
    static final Duration FRAME_TIME_MAX = Duration.ofSeconds(5);

    private static final int VERSION_AT = 1;
    private static final int TYPE_AT = 2;
    private static final int CODE_AT = 3;
    private static final int SWITCHES_AT = 11;
    private static final int STATUS_AT = 12;
    private static final int LENGTHS_BYTES = 8;

    private final LongSupplier nanoTime;

    private boolean incomplete;
    private long incompleteSinceNanos;
    private boolean rejected;

    PeerFrameCheck(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (rejected) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (in.readableBytes() <= TYPE_AT) {
            return;
        }
        ByteBuf frame = in.slice();

        try {
            int length = checkedLength(frame);
            if (length > 0) {
                incomplete = false;
                out.add(in.readRetainedSlice(length));
            } else {
                requireProgress();
            }
        } catch (CorruptFrameException e) {
            rejected = true;
            in.skipBytes(in.readableBytes());
            ChannelFuture unused = context.close();
            LOG.warn(
                    "closed the connection with node={}, because a frame {}; the frame was not used; if this repeats, check"
                            + " the network and the memory of both hosts",
                    context.channel().remoteAddress(),
                    e.getMessage());
        }
    }

    /** Returns the length of the frame, or 0 if it is incomplete. */
    private static int checkedLength(ByteBuf frame) throws CorruptFrameException {
        byte type = frame.getByte(TYPE_AT);
        boolean isResponse = type == RpcCommandType.RESPONSE;
        if (frame.getByte(0) != RpcProtocolV2.PROTOCOL_CODE
                || frame.getByte(VERSION_AT) != RpcProtocolV2.PROTOCOL_VERSION_2
                || !(isResponse || type == RpcCommandType.REQUEST || type == RpcCommandType.REQUEST_ONEWAY)) {
            throw new CorruptFrameException("has a corrupt header");
        }
        int header = isResponse ? RpcProtocolV2.getResponseHeaderLength() : RpcProtocolV2.getRequestHeaderLength();
        if (frame.readableBytes() < header) {
            return 0;
        }
        boolean hasChecksum = (frame.getByte(SWITCHES_AT) & (1 << ProtocolSwitch.CRC_SWITCH_INDEX)) != 0;
        // bolt sends its heartbeats and error responses without one. They change nothing.
        boolean needsChecksum = frame.getShort(CODE_AT) != CommandCode.HEARTBEAT_VALUE
                && !(isResponse && frame.getShort(STATUS_AT) != 0);
        if (needsChecksum && !hasChecksum) {
            throw new CorruptFrameException("has no checksum");
        }
        int lengths = header - LENGTHS_BYTES;
        long checked = (long) header
                + frame.getUnsignedShort(lengths)
                + frame.getUnsignedShort(lengths + Short.BYTES)
                + frame.getUnsignedInt(lengths + 2 * Short.BYTES);
        long length = checked + (hasChecksum ? Integer.BYTES : 0);
        if (frame.readableBytes() < length) {
            return 0;
        }
        if (hasChecksum && crc32(frame, (int) checked) != frame.getUnsignedInt((int) checked)) {
            throw new CorruptFrameException("has a wrong checksum");
        }
        return (int) length;
    }

    private static long crc32(ByteBuf frame, int length) {
        CRC32 crc = new CRC32();
        crc.update(frame.nioBuffer(0, length));
        return crc.getValue();
    }

    /** Detects a corrupt length. Later frames keep arriving, so this needs no timer. */
    private void requireProgress() throws CorruptFrameException {
        long now = nanoTime.getAsLong();
        if (!incomplete) {
            incomplete = true;
            incompleteSinceNanos = now;
        } else if (now - incompleteSinceNanos > FRAME_TIME_MAX.toNanos()) {
            throw new CorruptFrameException("is still incomplete after " + FRAME_TIME_MAX.toSeconds() + " s");
        }
    }

    private static final class CorruptFrameException extends Exception {

        private static final long serialVersionUID = 1;

        CorruptFrameException(String problem) {
            super(problem);
        }
    }
}
