package io.tidemark.core.protocol;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.fuzz.AllocationBound;
import io.tidemark.fuzz.GoldenFiles;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/** Frames without their length word, with both kinds of headers. */
class RemotingFrameCodecFuzzTest {

    static Stream<byte[]> payloads() {
        return GoldenFiles.frames().stream().map(frame -> Arrays.copyOfRange(frame, Integer.BYTES, frame.length));
    }

    @MethodSource("payloads")
    @FuzzTest
    void decodedFrameSurvivesARoundTrip(byte[] payload) throws MalformedFrameException {
        RemotingCommand command = AllocationBound.hold(payload, () -> read(payload));
        if (command == null) {
            return;
        }
        byte[] frame = RemotingFrameCodec.encode(command);
        RemotingCommand again = RemotingFrameCodec.decode(ByteBuffer.wrap(frame).position(Integer.BYTES));
        assertEquals(command.code(), again.code());
        assertEquals(command.opaque(), again.opaque());
        assertEquals(command.flag(), again.flag());
        assertEquals(command.version(), again.version());
        assertEquals(command.extFields().size(), again.extFields().size());
        assertArrayEquals(command.body(), again.body());
        // Texts may have become others: half a surrogate pair is written as '?'.
        assertArrayEquals(frame, RemotingFrameCodec.encode(again));
    }

    private static @Nullable RemotingCommand read(byte[] payload) {
        try {
            return RemotingFrameCodec.decode(ByteBuffer.wrap(payload));
        } catch (MalformedFrameException e) {
            return null;
        }
    }
}
