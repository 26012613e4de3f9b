package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeerFrameCheckTest {

    private static final int HEADER_BYTES = 24;

    /** A request as a node sends it. */
    private static byte[] frame = {};

    private long nanos;

    @BeforeAll
    static void capture() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RaftRpc client = new RaftRpc(Ports.free(1).get(0))) {
            client.startClient();
            var unused = client.call(
                    new Endpoint("127.0.0.1", listener.getLocalPort()),
                    new HelloRequest("n2", "abc", "n1=x"),
                    HelloReply.class,
                    Duration.ofSeconds(30));
            try (Socket socket = listener.accept()) {
                DataInputStream in = new DataInputStream(socket.getInputStream());
                ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
                assertThat(Arrays.copyOf(header.array(), 2))
                        .as("protocol and version")
                        .containsExactly(2, 2);
                int rest = header.getShort(16) + header.getShort(18) + header.getInt(20) + Integer.BYTES;
                frame = Arrays.copyOf(header.array(), HEADER_BYTES + rest);
                in.readFully(frame, HEADER_BYTES, rest);
            }
        }
    }

    @Test
    void passesIntactFramesHoweverTheyAreSplit() {
        EmbeddedChannel channel = channel();
        for (byte next : frame) {
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {next}));
        }
        assertThat(received(channel)).isEqualTo(frame);

        channel.writeInbound(Unpooled.copiedBuffer(frame, frame));
        assertThat(received(channel)).hasSize(2 * frame.length);
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void noFlippedBitPassesOrLeavesTheConnectionWaiting() {
        for (int bit = 0; bit < frame.length * Byte.SIZE; bit++) {
            byte[] corrupt = frame.clone();
            corrupt[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            EmbeddedChannel channel = channel();

            channel.writeInbound(Unpooled.wrappedBuffer(corrupt));
            nanos += PeerFrameCheck.FRAME_TIME_MAX.toNanos() + 1;
            if (channel.isOpen()) {
                channel.writeInbound(Unpooled.copiedBuffer(frame));
            }

            assertThat(received(channel)).as("bit %d", bit).isEmpty();
            assertThat(channel.isOpen()).as("bit %d", bit).isFalse();
        }
    }

    @Test
    void rejectsAFrameWithoutAChecksum() {
        EmbeddedChannel channel = channel();
        channel.writeInbound(Unpooled.copiedBuffer(new byte[] {1, 1, 0, 1, 1}));

        assertThat(received(channel)).isEmpty();
        assertThat(channel.isOpen()).isFalse();
    }

    private EmbeddedChannel channel() {
        return new EmbeddedChannel(new PeerFrameCheck(() -> nanos));
    }

    private static byte[] received(EmbeddedChannel channel) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ByteBuf next = channel.readInbound(); next != null; next = channel.readInbound()) {
            all.writeBytes(ByteBufUtil.getBytes(next));
            next.release();
        }
        return all.toByteArray();
    }
}
