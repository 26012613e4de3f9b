package io.tidemark.raft.rpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alipay.remoting.exception.CodecException;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.fuzz.AllocationBound;
import io.tidemark.fuzz.GoldenFiles;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/** The messages between nodes; each input is taken for every kind of them. */
class MessageSerializerFuzzTest {

    private static final List<Class<?>> KINDS = List.of(
            HelloRequest.class,
            HelloReply.class,
            ForwardRequest.class,
            ForwardReply.class,
            PeerStateRequest.class,
            PeerStateReply.class);

    private static final MessageSerializer MESSAGES = new MessageSerializer();

    static {
        KINDS.forEach(MESSAGES::allow);
    }

    static Stream<byte[]> messages() throws CodecException {
        Stream.Builder<byte[]> messages = Stream.builder();
        for (Object message : List.of(
                new HelloRequest("n1", "abc", "n1=127.0.0.1:10922,n2=127.0.0.1:10932"),
                HelloReply.formed("n1", "abc", "7f0d0c1e", "n1=abc", "", 2)
                        .leading("127.0.0.1:10922", "127.0.0.1:10932"),
                new ForwardRequest("tidemark-7f0d", "n2", 5, 0, 3, GoldenFiles.hex("commit-offsets-v1.hex")),
                ForwardReply.applied(17, 3),
                ForwardReply.rejected("BUSY", "too much"),
                ForwardReply.rejectedInPart("HELD", "some"),
                new PeerStateRequest("tidemark-7f0d"),
                new PeerStateReply(
                        "g", "n1", "127.0.0.1:10922", "127.0.0.1:10921", 17, false, "LEADER", 3, "", 2, 2))) {
            messages.add(MESSAGES.serialize(message));
        }
        return messages.build();
    }

    @MethodSource("messages")
    @FuzzTest
    void decodedMessageSurvivesARoundTrip(byte[] bytes) throws CodecException {
        for (Class<?> kind : KINDS) {
            Object message = AllocationBound.hold(bytes, () -> read(bytes, kind));
            if (message != null) {
                byte[] written = MESSAGES.serialize(message);
                assertArrayEquals(written, MESSAGES.serialize(MESSAGES.deserialize(written, kind.getName())));
            }
        }
    }

    private static @Nullable Object read(byte[] bytes, Class<?> kind) {
        try {
            Object message = MESSAGES.deserialize(bytes, kind.getName());
            assertEquals(kind, message.getClass());
            return message;
        } catch (CodecException e) {
            return null;
        }
    }
}
