package io.tidemark.raft.rpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.fuzz.AllocationBound;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.params.provider.MethodSource;

/** The byte stream of the Raft port. {@link PeerFrameCheck} draws the layout of its frames. */
class PeerFrameCheckFuzzTest {

    private static final HexFormat HEX = HexFormat.of();

    /** A request's header with the checksum switch, up to the length of its content. */
    private static final String REQUEST = "020201000101000000070101" + "00001388" + "00000000";

    private static final String RESPONSE = "020200000201000000070101" + "0000" + "00000000";
    private static final String HEARTBEAT = "020201000001000000080100" + "00001388" + "0000000000000000";
    private static final String OLDER_NODE = "0101000101";

    /** @param bytes the number of bytes that were passed on */
    private record Received(int bytes, boolean open) {}

    static Stream<byte[]> streams() {
        String request = HEX.formatHex(frame(REQUEST, new byte[] {1, 2, 3}));
        String response = HEX.formatHex(frame(RESPONSE, new byte[] {4}));
        return Stream.of(request, response, HEARTBEAT, OLDER_NODE, request + HEARTBEAT + response + OLDER_NODE)
                .map(HEX::parseHex);
    }

    @MethodSource("streams")
    @FuzzTest
    void passesOnlyIntactFramesHoweverTheStreamIsSplit(byte[] stream) {
        int hash = Arrays.hashCode(stream);
        int pieceBytes = 1 + Math.floorMod(hash, 64);

        Received whole = AllocationBound.hold(stream, () -> receive(stream, stream.length));
        assertEquals(whole, receive(stream, pieceBytes));

        // The fuzzer rarely guesses a checksum, so its input also serves as the content of a valid frame.
        byte[] frame = frame(hash < 0 ? REQUEST : RESPONSE, stream);
        assertEquals(new Received(frame.length, true), receive(frame, pieceBytes));
        int bit = Math.floorMod(hash, frame.length * Byte.SIZE);
        frame[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
        assertEquals(0, receive(frame, pieceBytes).bytes(), "bytes passed on after a bit flip");
    }

    private static byte[] frame(String header, byte[] content) {
        ByteBuffer frame = ByteBuffer.allocate(header.length() / 2 + content.length + 2 * Integer.BYTES);
        frame.put(HEX.parseHex(header)).putInt(content.length).put(content);
        CRC32 crc = new CRC32();
        crc.update(frame.array(), 0, frame.position());
        return frame.putInt((int) crc.getValue()).array();
    }

    /** Sends a stream in pieces, and checks that what is passed on is an unchanged prefix of it. */
    private static Received receive(byte[] stream, int pieceBytes) {
        EmbeddedChannel channel = new EmbeddedChannel(new PeerFrameCheck(() -> 0));
        for (int from = 0; from < stream.length && channel.isOpen(); from += pieceBytes) {
            channel.writeInbound(Unpooled.copiedBuffer(stream, from, Math.min(pieceBytes, stream.length - from)));
        }
        boolean open = channel.isOpen();
        channel.finish();
        ByteArrayOutputStream passed = new ByteArrayOutputStream();
        for (ByteBuf next = channel.readInbound(); next != null; next = channel.readInbound()) {
            passed.writeBytes(ByteBufUtil.getBytes(next));
            next.release();
        }
        assertArrayEquals(Arrays.copyOf(stream, passed.size()), passed.toByteArray());
        return new Received(passed.size(), open);
    }
}
