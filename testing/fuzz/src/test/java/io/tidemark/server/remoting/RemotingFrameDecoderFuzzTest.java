package io.tidemark.server.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.fuzz.GoldenFiles;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** What a connection receives, in the pieces that a network may make of it. */
class RemotingFrameDecoderFuzzTest {

    /** The first piece has so many bytes at the most, or half as many, or a quarter... */
    private static final int PIECE_BITS_MAX = 12;

    static Stream<byte[]> streams() {
        List<byte[]> frames = GoldenFiles.frames();
        ByteBuffer all = ByteBuffer.allocate(
                frames.stream().mapToInt(frame -> frame.length).sum());
        frames.forEach(all::put);
        return Stream.concat(frames.stream(), Stream.of(all.array()));
    }

    @MethodSource("streams")
    @FuzzTest
    void theSameFramesComeOutHoweverTheStreamIsCut(byte[] stream) {
        // By the stream's own hash, so that an input that fails does so again.
        SplittableRandom random = new SplittableRandom(Arrays.hashCode(stream));
        int pieceBytesMax = 1 << random.nextInt(3, PIECE_BITS_MAX);
        List<Integer> ends = new ArrayList<>();
        for (int end = 0; end < stream.length; ) {
            end = Math.min(stream.length, end + random.nextInt(1, pieceBytesMax));
            ends.add(end);
        }
        assertEquals(receive(stream, List.of(stream.length)), receive(stream, ends));
    }

    /**
     * What came of a stream.
     *
     * @param frames as they are written again
     * @param open whether the connection still is
     */
    private record Received(List<ByteBuffer> frames, boolean open) {}

    private static Received receive(byte[] stream, List<Integer> ends) {
        StalledBytes stalled = new StalledBytes(RemotingFrameCodec.FRAME_BYTES_MAX);
        EmbeddedChannel channel = new EmbeddedChannel(new RemotingFrameDecoder(
                RemotingFrameCodec.FRAME_BYTES_MAX,
                Long.MAX_VALUE,
                stalled.share(() -> {}),
                new RateLimitedLog(LoggerFactory.getLogger(RemotingFrameDecoder.class))));
        int from = 0;
        for (int end : ends) {
            if (channel.isOpen()) {
                channel.writeInbound(Unpooled.copiedBuffer(stream, from, end - from));
                from = end;
            }
        }
        boolean open = channel.isOpen();
        List<ByteBuffer> frames = new ArrayList<>();
        for (InboundFrame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
            frames.add(ByteBuffer.wrap(RemotingFrameCodec.encode(frame.command())));
        }
        channel.finishAndReleaseAll();
        assertEquals(0, stalled.bytes(), "bytes that nobody gives back");
        return new Received(frames, open);
    }
}
